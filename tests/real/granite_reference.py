"""Compare the built-in model with its publisher's implementation, and its speed with that of ONNX Runtime.

Usage: python granite_reference.py FOLDER ENCODE MODEL <TEXTS

FOLDER has the publisher's files, ENCODE is the program of tests/semantic/encode.c, and MODEL is the converted file.
TEXTS is a JSON object of lists.  All runs use one thread and one text at a time.  Times include tokenizing.
"""
from __future__ import annotations

import json
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import mean
from typing import Any

import onnxruntime
import tokenizers
import torch
import transformers

FOLDER, ENCODE, MODEL = map(Path, sys.argv[1:4])
SETS = ["baseline", "AVX2", "AVX-512"]
# The values of the publisher's config.json that differ from the defaults.
CONFIG = transformers.XLMRobertaConfig(vocab_size=250002, hidden_size=384, intermediate_size=1536, num_hidden_layers=6,
                                       max_position_embeddings=514)
TOKENIZER = tokenizers.Tokenizer.from_file(str(FOLDER / "tokenizer.json"))
TOKENIZER.enable_truncation(256)


class Encoder:
    def __init__(self, *instruction_set: str) -> None:
        self.process = subprocess.Popen([ENCODE, MODEL, *instruction_set],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def __call__(self, text: str) -> Any:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(text.encode() + b"\0")
        self.process.stdin.flush()
        return json.loads(self.process.stdout.readline())


def tokens_of(text: str) -> torch.Tensor:
    """Like Sentence Transformers, this strips the text first."""
    return torch.tensor([TOKENIZER.encode(text.strip()).ids])


def compare(reference: Any, ours: Encoder, groups: dict[str, list[str]]) -> bool:
    cosines: list[float] = []
    differing = 0
    for name, texts in groups.items():
        for text in texts:
            result, tokens = ours(text), tokens_of(text)
            expected = reference(tokens)[0][0, 0]
            cosines.append(float(torch.cosine_similarity(expected, torch.tensor(result["vector"]), 0)))
            if result["tokens"] != tokens[0].tolist():
                differing += 1
                print(f"other tokens, cosine {cosines[-1]:.4f}: {text!r}")
        print(f"{name}: {len(texts)} texts, least cosine {min(cosines[-len(texts):]):.5f}", flush=True)
    print(f"{len(cosines)} texts, {differing} with other tokens;",
          f"cosine: mean {mean(cosines):.5f}, least {min(cosines):.5f}")
    return differing == 0 and min(cosines) >= 0.999


def open_onnx(reference: Any) -> onnxruntime.InferenceSession:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    with tempfile.NamedTemporaryFile(suffix=".onnx") as file:
        torch.onnx.export(reference, (tokens_of("an example"),), file.name, input_names=["tokens"], opset_version=17,
                          dynamic_axes={"tokens": {1: "count"}}, dynamo=False)
        return onnxruntime.InferenceSession(file.name, options, providers=["CPUExecutionProvider"])


def measure(session: onnxruntime.InferenceSession, encoders: list[Encoder], name: str, texts: list[str]) -> None:
    """The programs take turns, so that a change in the machine's speed affects all."""
    rows = []
    for text in texts[:1] + texts:  # the first run warms up
        start = time.thread_time()
        session.run(None, {"tokens": tokens_of(text).numpy()})
        rows.append([(time.thread_time() - start) * 1000, *(encoder(text)["cpu_ms"] for encoder in encoders)])
    times = zip([f"ONNX Runtime {onnxruntime.__version__}", *SETS], map(mean, zip(*rows[1:])))
    print(f"CPU ms for {len(texts)} {name} of {mean(tokens_of(text).numel() for text in texts):.0f} tokens:",
          "; ".join(f"{program} {ms:.1f}" for program, ms in times), flush=True)


@torch.no_grad()
def main() -> None:
    torch.set_num_threads(1)
    groups = json.load(sys.stdin)
    reference = transformers.XLMRobertaModel.from_pretrained(FOLDER, config=CONFIG, torch_dtype=torch.float32,
                                                             add_pooling_layer=False, attn_implementation="eager")
    best = Encoder()
    agrees = compare(reference, best, groups)
    encoders = [*(Encoder(str(number)) for number in range(best("")["set"])), best]
    session = open_onnx(reference)
    measure(session, encoders, "listings", groups["listings"][::6])
    measure(session, encoders, "titles", groups["titles"])
    sys.exit(not agrees)


if __name__ == "__main__":
    main()
