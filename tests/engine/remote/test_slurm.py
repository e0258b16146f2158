# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts Debian's Slurm in namespaces and requeues jobs. It needs root and: apt-get install slurmd slurmctld slurm-client munge"""
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest

from lan import PROGRAM, rows, until
from test_pcs import LEARNING

# All daemons end with the first process of the PID namespace. That is a shell, because it has to reap their orphans.
ISOLATED = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "bash", "-c", '"$@"; exit $?', "-"]

CONFIGURATION = """ClusterName=lab
SlurmctldHost={host}(10.78.0.1)
SlurmUser=root
AuthInfo=socket={folder}/munge.sock,cred_expire=10
StateSaveLocation={folder}/state
SlurmctldPidFile={folder}/slurmctld.pid
SlurmctldLogFile={folder}/slurmctld.log
SlurmdPidFile={folder}/slurmd-%n.pid
SlurmdLogFile={folder}/slurmd-%n.log
SlurmdSpoolDir={folder}/spool-%n
TmpFS={folder}/spool-%n
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SlurmdParameters=config_overrides
ReturnToService=2
MessageTimeout=40
MailProg=/bin/true
NodeName=pc2 NodeAddr=10.78.0.2 CPUs=2
NodeName=pc3 NodeAddr=10.78.0.3 CPUs=2
PartitionName=all Nodes=ALL Default=YES State=UP
"""

START = """
mount -t tmpfs none /run
ip link set lo up
ip link add br0 type bridge
ip address add 10.78.0.1/24 dev br0
ip link set br0 up
mkdir state
echo CgroupPlugin=cgroup/v1 >cgroup.conf   # This stops the detection; no cgroup is used.
head -c 64 /dev/urandom >munge.key
chmod 600 munge.key
munged --force --key-file=$PWD/munge.key --socket=$PWD/munge.sock --pid-file=$PWD/munged.pid \\
    --log-file=$PWD/munged.log --seed-file=$PWD/seed
slurmctld
for i in 2 3; do
    mkdir spool-pc$i
    ip netns add pc$i
    ip link add v$i type veth peer name eth0 netns pc$i
    ip link set v$i master br0 up
    ip -n pc$i address add 10.78.0.$i/24 dev eth0
    ip -n pc$i link set eth0 up
    ip -n pc$i link set lo up
    ip netns exec pc$i unshare --uts sh -c "hostname pc$i; slurmd -N pc$i"
done
"""


class Slurm(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, cls.folder, ignore_errors=True)
        os.chdir(cls.folder)
        os.environ.update(SLURM_CONF=str(cls.folder / "slurm.conf"), OMPI_MCA_pml="ob1", OMPI_MCA_btl="self,tcp")
        (cls.folder / "slurm.conf").write_text(CONFIGURATION.format(host=socket.gethostname().split(".")[0], folder=cls.folder))
        (cls.folder / "scenario.json").write_text(json.dumps({"schema_version": 1, **LEARNING, "stop": {"seconds": 15}}))
        subprocess.run(["bash", "-ec", START], check=True)

    def run_with_requeue(self, command, has_begun):
        job = subprocess.check_output(["sbatch", "--parsable", "--requeue", "--nodes=2", "--ntasks=4", "--open-mode=append",
                                       f"--wrap={command}"], text=True).strip()

        def shows(*words):
            state = subprocess.check_output(["scontrol", "show", "job", job], text=True)
            self.assertNotIn("JobState=FAILED", state)
            return all(each in state for each in words)

        try:
            until(has_begun, "the job to begin", 120)
            subprocess.run(["scontrol", "requeue", job], check=True)
            until(lambda: shows("JobState=COMPLETED", "Restarts=1"), "the job to complete", 240)
        except AssertionError:
            for log in sorted(self.folder.glob("slurm*.log")) + sorted(self.folder.glob("*.out")):
                print(f"--- {log.name}\n{log.read_text()[-4000:]}")
            raise

    def test_a_requeued_run_starts_again(self):
        self.run_with_requeue(f"srun --mpi=pmix {PROGRAM} run scenario.json -o run --resume --threads=1",
                              lambda: len(rows(self.folder / "run/metrics.csv")) > 3)
        summary = json.loads((self.folder / "run/summary.json").read_text())
        self.assertEqual((summary["clock"], summary["stopped_by"]), ("distributed", "seconds"))
        self.assertGreater(summary["final"]["test_accuracy"], 0.8)
        self.assertEqual(len(json.loads((self.folder / "run/cluster.json").read_text())), 4)
        self.assertTrue((self.folder / "run.attempt-1").exists())

    def test_a_requeued_comparison_equals_that_of_one_process(self):
        command = (f"{PROGRAM} compare scenario.json --protocols=gosgd,easgd --seeds=1-10 --set=clock=simulated "
                   "--set=stop.seconds=60 --threads=1 --quiet")
        self.run_with_requeue(f"srun {command} -o shared", (self.folder / "shared/runs").exists)
        subprocess.run(f"{command} -o alone", shell=True, check=True, stdout=subprocess.DEVNULL)
        self.assertEqual((self.folder / "shared/comparison.csv").read_bytes(), (self.folder / "alone/comparison.csv").read_bytes())


if __name__ == "__main__":
    if "GOSSIP_OWN_SLURM" in os.environ:
        unittest.main(verbosity=2, warnings="ignore")
    elif (os.geteuid() != 0 or not all(map(shutil.which, ["slurmctld", "slurmd", "sbatch", "munged", "ip"]))
          or subprocess.run([*ISOLATED, "true"]).returncode != 0):
        print("SKIP   : this test needs root, namespaces, Slurm and munge")
    else:
        os.execvpe("unshare", [*ISOLATED, sys.executable, "-B", *sys.argv], {**os.environ, "GOSSIP_OWN_SLURM": "1"})
