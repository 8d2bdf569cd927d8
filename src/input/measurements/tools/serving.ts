/** The benchmarks of LLM servers: vLLM's and SGLang's `bench_serving`, and `llama-batched-bench`. */
import { objectsIn, tableOfObjects } from '../../tables/json.ts';
import type { Tool } from './tool.ts';

/** What a sweep may vary, the likeliest first. The number of prompts often grows along with either. */
const SERVING_LOADS = ['max_concurrency', 'request_rate'];

export const serving: Tool = {
  readJson(json) {
    const runs = objectsIn([json].flat());
    if (
      runs.length === 0 ||
      !runs.every((run) => 'output_throughput' in run && SERVING_LOADS.some((load) => load in run))
    )
      return null;
    // SGLang adds the several hundred settings of its server.
    const table = tableOfObjects(runs.map((run) => ({ ...run, server_info: undefined })));
    return {
      ...table,
      // The throughputs and latencies already leave these requests out.
      roles: new Map([['failed', 'result']]),
      sizes: SERVING_LOADS,
      value: { name: 'output_throughput', kind: 'rate' },
    };
  },

  // In llama-batched-bench's table, B is the batch size, and S_TG the speed of text generation in tokens per second.
  readTable(table) {
    const isBatchedBench = ['B', 'N_KV', 'S_TG t/s'].every((name) => table.names.includes(name));
    return isBatchedBench ? { ...table, sizes: ['B'], value: { name: 'S_TG t/s', kind: 'rate' } } : null;
  },
};
