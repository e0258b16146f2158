// SPDX-License-Identifier: GPL-3.0-or-later
// Test rows for test_scenario.cpp: an invalid document and the exact error message for it.
const auto invalidJsonAt = [](int line, int column) {
    return QStringLiteral("line %1, column %2: invalid JSON; check the commas, quotation marks, brackets and numbers "
                          "up to here, remove comments, and use / in paths").arg(line).arg(column).toUtf8();
};
row("not JSON", "{\n  \"seed\": 1,,\n}", invalidJsonAt(2, 13));
row("cut off", "{\"seed\": 1", invalidJsonAt(1, 11));
row("text after the end", "{} 3", invalidJsonAt(1, 4));
row("NaN", R"({"seed": NaN})", invalidJsonAt(1, 10));
row("-Infinity", R"({"seed": -Infinity})", invalidJsonAt(1, 11));
row("single quotes", R"({'seed': 1})", invalidJsonAt(1, 2));
row("decimal comma", R"({"network": {"loss": 0,5}})", invalidJsonAt(1, 24));
row("beyond a double", R"({"network": {"latency_ms": 1e400}})", invalidJsonAt(1, 32));
row("below a double", R"({"network": {"latency_ms": 1e-400}})", "network.latency_ms: 1e-400 is too close to 0 to be represented; use 0 instead");
row("comment", "// hello\n{}", invalidJsonAt(1, 1));
row("comment behind a value", "{\"seed\": 1, # mine\n}", invalidJsonAt(1, 13));
row("comma before the end", R"({"name": "日本", "seed": 1, })", invalidJsonAt(1, 27));
row("comma missing", R"({"name": "日本" "seed": 1})", invalidJsonAt(1, 20));
row("path with single backslashes", R"({"dataset": {"path": "C:\data"}})", invalidJsonAt(1, 26));
row("quotation mark missing", "{\"name\": \"a,\n\"seed\": 1}", invalidJsonAt(1, 13));
row("Latin-1", QByteArray("{\"name\": \"caf\xE9\"}"), "line 1 is not UTF-8. Save the file as UTF-8");
row("half a surrogate pair", QByteArray("\xFF\xFE{\0\x42\xD8", 6), "the text is not valid UTF-16. Save the file as UTF-8");
row("UTF-16 that is cut off", QByteArray("\xFF\xFE{\0}", 5), "the text is not valid UTF-16. Save the file as UTF-8");
row("byte order mark", "\uFEFF{,}", invalidJsonAt(1, 2));
row("zero byte", QByteArray("{}\0{", 4), "byte 3: the file contains a null byte; it must be UTF-8 text");
row("a list", "[]", "The scenario is []; it must be a JSON object such as {\"schema_version\": 1}");
row("key given twice", R"({"training": {"batch": 1, "batch": 2}})", "training.batch: this key appears twice");
row("unknown key with a near one", R"({"workers": {"cuont": 3}})",
    "workers.cuont: unknown key; did you mean count? Valid keys are count, speed, step_ms, step_jitter, names, groups");
row("unknown key", R"({"stop": {"whenever": 3}})",
    "stop.whenever: unknown key; valid keys are epochs, seconds, steps, target_accuracy");
row("a path as a key", R"({"workload_options": {}, "stop.epochs": 1})",
    "stop.epochs: unknown key; valid keys are schema_version, name, title, description, seed, workload, workload_options, dataset, model, training, workers, protocol, protocol_overrides, topology, topology_changes, network, pc, sites, faults, clock, stop, recording, evaluation, checkpoint, nodes");
row("section is no object", R"({"training": 3})", "training: 3 is not an object; put keys and values in braces");
row("version", R"({"schema_version": 0})", "schema_version: 0 is out of range; it must be between 1 and 2");
row("newer version", R"({"new_key": 1, "schema_version": 3})",
    "A newer version of Gossip Lab wrote this scenario (schema_version 3). Update Gossip Lab to open it.");
row("below the range", R"({"training": {"batch": 0}})", "training.batch: 0 is out of range; it must be between 1 and 4096");
row("above the range", R"({"training": {"batch": 4097}})", "training.batch: 4097 is out of range; it must be between 1 and 4096");
row("not whole", R"({"training": {"batch": 1.5}})", "training.batch: 1.5 is not a whole number; it must be between 1 and 4096");
row("text for a number", R"({"network": {"loss": "0"}})", "network.loss: \"0\" is not a number; it must be between 0 and 1");
row("number for a truth value", R"({"training": {"nesterov": 1}})", "training.nesterov: 1 is not valid; it must be one of true, false");
row("number for a text", R"({"name": 1})", "name: 1 is not a string; it must be a quoted string of 1–100 characters");
row("unknown word", R"({"workload": "learning"})", "workload: \"learning\" is not valid; it must be one of training, averaging, random-walk");
row("unknown model", R"({"model": {"id": "vgg"}})", "model.id: \"vgg\" is not valid; it must be one of softmax, mlp, lenet5, easgd-cnn, small-cnn, compact-cnn, resnet20, piecewise-linear, patch-head");
row("unknown topology", R"({"topology": {"id": "mesh"}})", "topology.id: \"mesh\" is not valid; it must be one of complete, ring, torus, exponential, one-peer-exponential, star, erdos-renyi, small-world, edges");
row("another topology's parameter", R"({"topology": {"id": "ring", "degree": 4}})",
    "topology.degree: unknown key; valid keys are id");
row("degree above the range", R"({"topology": {"id": "small-world", "degree": 2000}})",
    "topology.degree: 2000 is out of range; it must be between 2 and 1000");
row("odd degree", R"({"topology": {"id": "small-world", "degree": 3}})",
    "topology.degree: 3 is not allowed for 8 workers. Use an even number below the number of workers.");
row("torus of a prime", R"({"topology": {"id": "torus"}, "workers": {"count": 7}})",
    "topology.id: a torus needs rows and columns, which 7 workers cannot form. "
    "Use a workers.count that is not prime, such as 4, 6, 8, 9 or 16.");
row("edge of one worker", R"({"topology": {"id": "edges", "edges": [[0]]}})",
    "topology.edges[0]: [0] is not a link; use [from, to] with two worker indices starting from 0");
row("edge to nobody", R"({"topology": {"id": "edges", "edges": [[0, 8]]}})",
    "topology.edges[0]: worker 8 does not exist; the workers are numbered 0 to 7");
row("edge to itself", R"({"topology": {"id": "edges", "edges": [[1, 1]]}})",
    "topology.edges[0]: worker 1 cannot be linked to itself");
row("disconnected", R"({"topology": {"id": "edges", "edges": [[0, 1], [1, 0]]}, "workers": {"count": 3}})",
    "topology.edges: there is no path from worker 0 to worker 2. Add links until every worker can reach every other; "
    "[from, to] is one direction.");
row("hopeless random graph", R"({"topology": {"id": "erdos-renyi", "edge_probability": 0.01}})",
    "topology.edge_probability: with 0.01, none of 100 random graphs of 8 workers was connected. "
    "Use a higher value, such as 0.51986, or 0 for the default.");
row("p = 1.5", R"({"protocol": {"probability": 1.5}})", "protocol.probability: 1.5 is out of range; it must be between 0 and 1");
row("another protocol's parameter", R"({"protocol": {"id": "pooled", "probability": 0.5}})",
    "protocol.probability has no effect. Centralized has no such parameter; it is for protocols such as gosgd.");
row("0 workers", R"({"workers": {"count": 0}})", "workers.count: 0 is out of range; it must be between 1 and 1024");
row("a million workers", R"({"workers": {"count": 1000000}})", "workers.count: 1000000 is out of range; it must be between 1 and 1024");
row("a million workers without data", R"({"workload": "averaging", "workers": {"count": 1000000}})",
    "workers.count: 1000000 is out of range; it must be between 1 and 100000");
row("too many numbers", R"({"workload": "averaging", "workers": {"count": 10000}, "workload_options": {"dimension": 5001}})",
    "workload_options.dimension: 5001 values for each of 10000 workers is too many; the limit is 50000000 in total");
row("numbers for too few", R"({"workload": "averaging", "workers": {"count": 3}, "workload_options": {"start": [1, 2]}})",
    "workload_options.start: there are 2 values for 3 workers; specify one per worker");
row("no numbers", R"({"workload_options": {"start": []}})",
    "workload_options.start: [] is not valid; it must be one of random, spike, camps, ramp");
row("a number too large", R"({"workers": {"count": 2}, "workload_options": {"start": [0, 1e4]}})",
    "workload_options.start[1]: 10000 is out of range; it must be between -1000 and 1000");
row("too many images", R"({"training": {"batch": 4096}, "protocol": {"id": "pooled", "batch_multiple": 5}})",
    "protocol.batch_multiple: 5 times a batch size of 4096 is too large; the limit is 16384 samples per step");
row("unknown clock", R"({"clock": "sundial"})", "clock: \"sundial\" is not valid; it must be one of live, simulated, distributed");
row("steps without time", R"({"clock": "simulated", "workers": {"step_ms": 0}})",
    "workers.step_ms: 0 is too short for the simulated clock; it must be between 0.001 and 60000, or \"measure\"");
row("delivery", R"({"network": {"delivery": "sure"}})", "network.delivery: \"sure\" is not valid; it must be one of best-effort, reliable");
row("measured step on the live clock", R"({"workers": {"step_ms": "measure"}})",
    "workers.step_ms: \"measure\" requires the simulated clock; on the live clock, it must be between 0 and 60000");
row("step jitter", R"({"workers": {"step_jitter": 2.5}})", "workers.step_jitter: 2.5 is out of range; it must be between 0 and 2");
row("augment is no object", R"({"training": {"augment": true}})", "training.augment: true is not an object; put keys and values in braces");
row("unknown augmentation", R"({"training": {"augment": {"rotate": 5}}})", "training.augment.rotate: unknown key; valid keys are crop, flip, flip_vertical, quarter_turns, shift, brightness, contrast");
row("negative crop", R"({"training": {"augment": {"crop": -1}}})", "training.augment.crop: -1 is out of range; it must be between 0 and 1024");
row("flip is no truth value", R"({"training": {"augment": {"flip": 1}}})", "training.augment.flip: 1 is not valid; it must be one of true, false");
row("server", R"({"network": {"server_ms": -1}})", "network.server_ms: -1 is out of range; it must be between 0 and 60000");
row("override: settings", R"({"protocol_overrides": 3})", "protocol_overrides: 3 is not an object; put keys and values in braces");
row("override: settings of one", R"({"protocol_overrides": {"easgd": 0.1}})", "protocol_overrides.easgd: 0.1 is not an object; put keys and values in braces");
row("override: setting", R"({"protocol_overrides": {"isolated": {"tau": 3}}})",
    "protocol_overrides.isolated.tau: unknown key; valid keys are learning_rate, momentum, nesterov, weight_decay, label_smoothing, running_average, timeout_s");
row("override: setting out of range", R"({"protocol_overrides": {"easgd": {"learning_rate": -1}}})",
    "protocol_overrides.easgd.learning_rate: -1 is out of range; it must be between 0 and 100");
row("override: parameter out of range", R"({"protocol_overrides": {"easgd": {"tau": 0.5}}})",
    "protocol_overrides.easgd.tau: 0.5 is not a whole number; it must be between 1 and 1000000");
row("override: truth value", R"({"protocol_overrides": {"easgd": {"nesterov": 1}}})",
    "protocol_overrides.easgd.nesterov: 1 is not valid; it must be one of true, false");
row("slash in the name", R"({"name": "a/b"})",
    "name: \"a/b\" cannot be used as a folder name; it must not contain / or \\ or begin with a dot");
row("hidden name", R"({"name": ".a"})",
    "name: \".a\" cannot be used as a folder name; it must not contain / or \\ or begin with a dot");
row("empty name", R"({"name": ""})", "name: the text has 0 characters; it must have 1–100");
row("long name", R"({"name": ")" + QByteArray(101, 'a') + R"("})",
    "name: the text has 101 characters; it must have 1–100");
row("control character", R"({"name": "a\nb"})", "name: \"a\\nb\" contains control characters; use printable characters only");
row("names are short", R"({"workers": {"count": 2, "names": ["a"]}})",
    "workers.names: there are 1 names for 2 workers; specify one per worker, or none");
row("two of a name", R"({"workers": {"count": 2, "names": ["a", "a"]}})", "workers.names[1]: \"a\" is listed twice");
row("speeds are short", R"({"workers": {"count": 2, "speed": [1]}})",
    "workers.speed: the list has 1 entries for 2 workers; specify one per worker, or a single number for all");
row("speed 0", R"({"workers": {"count": 2, "speed": [1, 0]}})", "workers.speed[1]: 0 is out of range; it must be between 0.01 and 100");
row("speed law", R"({"workers": {"speed": {"kind": "normal", "sigma": 1}}})",
    "workers.speed.kind: \"normal\" is not valid; it must be one of lognormal");
row("worker of a group", R"({"workers": {"count": 2, "groups": {"A": [0, 2]}}})",
    "workers.groups.A[1]: 2 is out of range; it must be between 0 and 1");
row("split without groups", R"({"dataset": {"partition": {"kind": "groups"}}})",
    "dataset.partition.kind: \"groups\" requires workers.groups");
row("group without classes", R"({"workers": {"count": 2, "groups": {"A": [0], "B": [1]}},
                                 "dataset": {"partition": {"kind": "groups", "classes": {"A": [0]}}}})",
    "dataset.partition.classes.B: missing; partition kind groups requires classes for every site");
row("classes without group", R"({"workers": {"count": 1, "groups": {"A": [0]}}, "dataset": {"partition": {"classes": {"C": [0]}}}})",
    "dataset.partition.classes.C: this site is not in workers.groups");
row("worker without group", R"({"workers": {"count": 2, "groups": {"A": [0]}},
                                "dataset": {"partition": {"kind": "groups", "classes": {"A": [0]}}}})",
    "workers.groups: worker 1 has no site; partition kind groups requires one for every worker");
row("sites without groups", R"({"dataset": {"partition": {"kind": "sites"}}})",
    "dataset.partition.kind: \"sites\" requires workers.groups");
row("worker without site", R"({"workers": {"count": 2, "groups": {"A": [0]}}, "dataset": {"partition": {"kind": "sites"}}})",
    "workers.groups: worker 1 has no site; partition kind sites requires one for every worker");
row("noise of nobody", R"({"dataset": {"label_noise": {"8": 0.5}}})", "dataset.label_noise: worker 8 does not exist; the workers are numbered 0 to 7");
row("noise of a name", R"({"dataset": {"label_noise": {"03": 0.5}}})",
    "dataset.label_noise: \"03\" is not a worker index; use a number starting from 0, or \"others\"");
row("noise of one above 1", R"({"dataset": {"label_noise": {"3": 1.5}}})", "dataset.label_noise.3: 1.5 is out of range; it must be between 0 and 1");
row("noise as a text", R"({"dataset": {"label_noise": "much"}})", "dataset.label_noise: \"much\" is not a number; it must be between 0 and 1");
row("class weights", R"({"training": {"class_weights": "fair"}})",
    "training.class_weights: \"fair\" is not valid; it must be one of none, balanced, {\"class\": 3, …}");
row("weight of a class", R"({"training": {"class_weights": {"dent": 0}}})",
    "training.class_weights.dent: 0 is out of range; it must be between 0.001 and 1000");
row("metric", R"({"evaluation": {"metric": "f1"}})", "evaluation.metric: \"f1\" is not valid; it must be one of accuracy, balanced_accuracy, detection_rate");
row("class twice", R"({"dataset": {"partition": {"classes": {"A": [1, 1]}}}})",
    "dataset.partition.classes.A[1]: 1 is listed twice");
row("model twice", R"({"model": {"id": "mlp", "layers": []}})", "model: both id and layers are set; use only one of them");
row("no layers", R"({"model": {"layers": []}})", "model.layers: the list is empty; specify 1 to 100 layers, or use a model id instead");
row("layer kind", R"({"model": {"layers": [{"kind": "lstm"}]}})",
    "model.layers[0].kind: \"lstm\" is not valid; it must be one of linear, convolution, relu, max-pool, average-pool, flatten, dropout, subtract-mean, global-average-pool, global-max-pool, global-average-max-pool, group-norm, frozen-batch-norm, residual, hinges, patch-head");
row("group normalization without groups", R"({"model": {"layers": [{"kind": "group-norm"}]}})",
    "model.layers[0].groups: this key is required for a group-norm layer; it must be between 1 and 4096");
row("layer key", R"({"model": {"layers": [{"kind": "relu"}, {"kind": "linear", "filters": 3}]}})",
    "model.layers[1].filters: unknown key; valid keys are kind, units, init");
row("layer initialization", R"({"model": {"layers": [{"kind": "linear", "units": 2, "init": "xavier"}]}})",
    "model.layers[0].init: \"xavier\" is not valid; it must be one of uniform, he, zeros");
row("initialization without parameters", R"({"model": {"layers": [{"kind": "relu", "init": "he"}]}})",
    "model.layers[0].init: unknown key; valid keys are kind");
row("layer lacks a key", R"({"model": {"layers": [{"kind": "linear"}]}})",
    "model.layers[0].units: this key is required for a linear layer; it must be between 1 and 65536");
row("pool padding above half", R"({"model": {"layers": [{"kind": "max-pool", "kernel": 4, "padding": 3}]}})",
    "model.layers[0].padding: 3 is out of range; it must be between 0 and 2");
row("pool padding", R"({"model": {"layers": [{"kind": "max-pool", "kernel": 2, "padding": 2}]}})",
    "model.layers[0].padding: 2 is out of range; it must be between 0 and 1");
row("epochs fall", R"({"training": {"schedule": {"at_epochs": [3, 2]}}})",
    "training.schedule.at_epochs[1]: 2 is not greater than 3; the epochs must be in ascending order");
row("cosine without end", R"({"training": {"schedule": {"kind": "cosine"}}, "stop": {"target_accuracy": 0.9}})",
    "training.schedule: cosine requires the length of the run; set stop.epochs, stop.steps, stop.seconds or training.schedule.epochs");
row("linear without end", R"({"training": {"schedule": {"kind": "linear"}}, "stop": {"target_accuracy": 0.9}})",
    "training.schedule: linear requires the length of the run; set stop.epochs, stop.steps, stop.seconds or training.schedule.epochs");
row("wsd without end", R"({"training": {"schedule": {"kind": "wsd"}}, "stop": {"target_accuracy": 0.9}})",
    "training.schedule: wsd requires the length of the run; set stop.epochs, stop.steps, stop.seconds or training.schedule.epochs");
row("warm-up share without end", R"({"training": {"schedule": {"warmup_share": 0.1}}, "stop": {"target_accuracy": 0.9}})",
    "training.schedule: warmup_share requires the length of the run; set stop.epochs, stop.steps, stop.seconds or training.schedule.epochs");
row("two warm-ups", R"({"training": {"schedule": {"warmup_share": 0.1, "warmup_epochs": 1}}})",
    "training.schedule: both warmup_epochs and warmup_share are set; use only one of them");
row("sampling", R"({"training": {"sampling": "fair"}})", "training.sampling: \"fair\" is not valid; it must be one of shuffle, balanced");
row("balanced twice", R"({"training": {"sampling": "balanced", "class_weights": "balanced"}})",
    "training.class_weights: balanced cannot be combined with balanced sampling, because rare classes would be compensated twice; set it to none, or set training.sampling to shuffle");
row("nesterov without momentum", R"({"training": {"nesterov": true}})",
    "training.nesterov: Nesterov momentum requires training.momentum to be above 0");
row("epochs without data", R"({"workload": "random-walk", "stop": {"epochs": 3}})",
    "stop.epochs: 3 cannot be used because the random-walk workload has no epochs; set stop.steps or stop.seconds");
row("accuracy without data", R"({"workload": "averaging", "stop": {"target_accuracy": 0.5}})",
    "stop.target_accuracy: 0.5 cannot be used because the averaging workload has no accuracy; set stop.steps or stop.seconds");
row("pooled without data", R"({"workload": "averaging", "protocol": {"id": "pooled"}})",
    "protocol.id: \"pooled\" cannot be used because the averaging workload has no data to centralize");
row("endless transfers", R"({"network": {"bandwidth_mbps": 1e-300}})",
    "network.bandwidth_mbps: 1e-300 is out of range; it must be 0 (unlimited) or between 0.001 and 1000000");
row("language", R"({"title": {"EN": "x"}})", "title.EN: unknown key; did you mean en? Valid keys are en, ja");
row("faults are no list", R"({"faults": {}})", "faults: {} is not a list; put the values in square brackets");
row("fault kind", R"({"faults": [{"kind": "fire"}]})",
    "faults[0].kind: \"fire\" is not valid; it must be one of crash, rejoin, slow, partition, heal, link, network, corrupt, probability, dropout, site");
row("endless dropout", R"({"faults": [{"kind": "dropout", "workers": [0]}]})",
    "faults[0].for_s: this key is required for a dropout fault");
row("fault of an unknown site", R"({"workers": {"count": 2}, "faults": [{"kind": "site", "site": "C", "pc": "slow"}]})",
    "faults[0].site: there is no site \"C\"; use one of \"0\", \"1\", or add it to workers.groups");
row("unknown site", R"({"workers": {"count": 3, "groups": {"A": [0], "B": [1]}}, "sites": {"C": {"latency_ms": 5}}})",
    "sites: there is no site \"C\"; use one of \"A\", \"B\", \"2\", or add it to workers.groups");
row("share in percent", R"({"sites": {"0": {"dropouts": 10}}})",
    "sites.0.dropouts: 10 is not a possible share of the time; write a fraction from 0 to 0.9, such as 0.1 for 10 %. For a lasting failure, schedule a fault");
row("always switched off", R"({"pc": {"kind": "switched-off", "off_share": 1}})",
    "pc.off_share: 1 is not a possible share of the time; write a fraction from 0 to 0.9, such as 0.1 for 10 %. For a lasting failure, schedule a fault");
row("fault lacks a key", R"({"faults": [{"kind": "heal"}, {"kind": "slow", "workers": [0]}]})",
    "faults[1].factor: this key is required for a slow fault");
row("another fault's key", R"({"faults": [{"kind": "crash", "workers": [0], "factor": 2}]})",
    "faults[0].factor: unknown key; valid keys are at_s, kind, workers, for_s");
row("fault's worker", R"({"faults": [{"kind": "heal"}, {"kind": "heal"}, {"kind": "crash", "workers": [9]}]})",
    "faults[2].workers[0]: 9 is out of range; it must be between 0 and 7");
row("server twice", R"({"faults": [{"kind": "crash", "workers": ["server", "server"]}]})",
    "faults[0].workers[1]: \"server\" is listed twice");
row("server's link", R"({"faults": [{"kind": "link", "from": "server", "to": "server", "loss": 1}]})",
    "faults[0]: from and to are both \"server\"; a link must connect two different workers");
row("half a link", R"({"faults": [{"kind": "link", "from": 1, "loss": 1}]})",
    "faults[0]: specify a link either with both from and to, or with workers alone");
row("no link", R"({"faults": [{"kind": "link", "loss": 1}]})", "faults[0]: a link fault requires from and to, or workers");
row("link to itself", R"({"faults": [{"kind": "link", "from": 1, "to": 1, "loss": 1}]})",
    "faults[0]: from and to are both 1; a link must connect two different workers");
row("network without a change", R"({"faults": [{"kind": "network"}]})",
    "faults[0]: a network fault requires at least one of latency_ms, jitter_ms, bandwidth_mbps, packet_loss and loss");
row("group of a cut", R"({"workers": {"groups": {"A": [0]}}, "faults": [{"kind": "partition", "groups": ["B"]}]})",
    "faults[0].groups[0]: site \"B\" is not in workers.groups; the sites are A");
row("cut without groups", R"({"faults": [{"kind": "partition", "groups": ["B"]}]})",
    "faults[0].groups[0]: site \"B\" is unknown because workers.groups is empty; use lists of workers instead");
row("both sides of a cut", R"({"faults": [{"kind": "partition", "groups": [[0, 1], [1]]}]})",
    "faults[0].groups[1]: worker 1 is in two groups; each worker can be in only one");
row("images too small", R"({"dataset": {"import": {"size": [2, 64]}}})", "dataset.import.size[0]: 2 is out of range; it must be between 4 and 1024");
row("size without width", R"({"dataset": {"import": {"size": 64}}})",
    "dataset.import.size: 64 is not valid; it must be \"auto\" or [height, width] in pixels");
row("levels in the wrong order", R"({"dataset": {"import": {"pixel_range": [900, 900]}}})",
    "dataset.import.pixel_range: [900,900] is not valid; it must be [black, white], two pixel values in ascending order");
row("one level", R"({"dataset": {"import": {"pixel_range": 4095}}})",
    "dataset.import.pixel_range: 4095 is not valid; it must be [black, white], two pixel values in ascending order");
row("only other categories", R"({"dataset": {"import": {"categories": {"machine": ["*"]}}}})",
    "dataset.import.categories.machine: there are 0 categories; specify 1 to 32, plus \"*\" for all other values");
row("an unknown folder role", R"({"dataset": {"import": {"levels": ["site", "label"]}}})",
    "dataset.import.levels[1]: \"label\" is not valid; it must be one of site, split, class, kind, part, ignore");
row("two class levels", R"({"dataset": {"import": {"levels": ["class", "class"]}}})",
    "dataset.import.levels[1]: \"class\" is listed twice");
row("a class merged into two", R"({"dataset": {"import": {"classes": {"a": ["x"], "b": ["x"]}}}})",
    "dataset.import.classes.b: \"x\" already belongs to another class");
row("an answer that is none", R"({"dataset": {"split": {"time_order": "maybe"}}})",
    "dataset.split.time_order: \"maybe\" is not valid; it must be one of ask, yes, no");
