# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands in for the model hub and for a proxy: model_server.py WEIGHTS LOG [CERTIFICATE]

It prints its port, serves until its standard input is closed, and appends each request line to LOG. The first part of a
request's path says how it behaves.
"""
import base64
import http.server
import pathlib
import select
import socket
import ssl
import sys
import threading
import urllib.parse

WEIGHTS = pathlib.Path(sys.argv[1]).read_bytes()
LOGIN = "Basic " + base64.b64encode(b"user:secret").decode()


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body=b"", length=None, **headers):
        self.send_response(status)
        for name, value in {"Content_Length": length or len(body), **headers}.items():
            self.send_header(name.replace("_", "-"), str(value))
        self.end_headers()
        self.wfile.write(body)

    def record(self):
        with open(sys.argv[2], "a") as log:
            print(self.command, self.path, file=log)

    def do_GET(self):
        self.record()
        _, behavior, rest = urllib.parse.urlsplit(self.path).path.split("/", 2)
        half = WEIGHTS[:len(WEIGHTS) // 2]
        redirects = {"redirect": "/good/" + rest, "loop": "/loop/" + rest, "to-file": "file://" + sys.argv[1]}
        if behavior == "good" or (behavior == "private" and self.headers["Authorization"] == LOGIN):
            self.answer(200, WEIGHTS)
        elif behavior in redirects:
            self.answer(302, b"Found", Location=redirects[behavior])
        elif behavior == "altered":
            self.answer(200, WEIGHTS[:-1] + bytes([WEIGHTS[-1] ^ 1]))
        elif behavior == "truncated":
            self.answer(200, half, len(WEIGHTS))
        elif behavior == "endless":
            self.answer(200, WEIGHTS, 1 << 50)
            while True:
                self.wfile.write(WEIGHTS)
        elif behavior == "login":
            self.answer(200, b"\n<!DOCTYPE html><title>Sign in</title>")
        elif behavior in ("stalled", "silent"):
            if behavior == "stalled":
                self.answer(200, half, len(WEIGHTS))
            self.rfile.read()
        else:
            self.answer(404, b"<html>Not found</html>")

    def do_CONNECT(self):
        self.record()
        host, port = self.path.split(":")
        if self.headers["Proxy-Authorization"] != LOGIN:
            return self.answer(407, Proxy_Authenticate='Basic realm="test"', Connection="close")
        if host != "127.0.0.1":
            return self.answer(403)
        with socket.create_connection((host, int(port))) as server:
            self.answer(200)
            peer = {server: self.connection, self.connection: server}
            while data := (ready := select.select(list(peer), [], [])[0][0]).recv(1 << 16):
                peer[ready].sendall(data)

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
if len(sys.argv) > 3:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[3])
    server.socket = context.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(server.server_port, flush=True)
sys.stdin.read()
