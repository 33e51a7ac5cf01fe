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
from onnxruntime.quantization import quantize_dynamic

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
    return differing == 0 and min(cosines) >= 0.998


def open_onnx(reference: Any) -> list[onnxruntime.InferenceSession]:
    """Return one session in float, and one whose linear maps use 8 bits."""
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    with tempfile.TemporaryDirectory() as folder:
        files = f"{folder}/float.onnx", f"{folder}/bytes.onnx"
        torch.onnx.export(reference, (tokens_of("an example"),), files[0], input_names=["tokens"], opset_version=17,
                          dynamic_axes={"tokens": {1: "count"}}, dynamo=False)
        quantize_dynamic(*files, op_types_to_quantize=["MatMul"], per_channel=True, reduce_range=True)
        return [onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"]) for file in files]


def run_onnx(session: onnxruntime.InferenceSession, text: str) -> dict[str, Any]:
    start = time.thread_time()
    states = session.run(None, {"tokens": tokens_of(text).numpy()})[0]
    return {"cpu_ms": (time.thread_time() - start) * 1000, "vector": states[0, 0]}


def measure(sessions: list[onnxruntime.InferenceSession], encoders: list[Encoder], name: str, texts: list[str]) -> None:
    """The programs take turns, so that a change in the machine's speed affects all."""
    rows = [[run_onnx(session, text) for session in sessions] + [encoder(text) for encoder in encoders]
            for text in texts[:1] + texts][1:]  # the first run warms up
    exact = torch.tensor([list(row[0]["vector"]) for row in rows])
    peer = f"ONNX Runtime {onnxruntime.__version__}"
    print(f"{len(texts)} {name} of {mean(tokens_of(text).numel() for text in texts):.0f} tokens:")
    for program, results in zip([f"{peer}, float", f"{peer}, 8 bits", *SETS], zip(*rows)):
        cosine = torch.cosine_similarity(exact, torch.tensor([list(one["vector"]) for one in results])).mean()
        print(f"  {program}: {mean(one['cpu_ms'] for one in results):.1f} CPU ms, mean cosine {cosine:.4f}", flush=True)


@torch.no_grad()
def main() -> None:
    torch.set_num_threads(1)
    groups = json.load(sys.stdin)
    reference = transformers.XLMRobertaModel.from_pretrained(FOLDER, config=CONFIG, torch_dtype=torch.float32,
                                                             add_pooling_layer=False, attn_implementation="eager")
    best = Encoder()
    agrees = compare(reference, best, groups)
    encoders = [*(Encoder(str(number)) for number in range(best("")["set"])), best]
    sessions = open_onnx(reference)
    measure(sessions, encoders, "listings", groups["listings"][::6])
    measure(sessions, encoders, "titles", groups["titles"])
    sys.exit(not agrees)


if __name__ == "__main__":
    main()
