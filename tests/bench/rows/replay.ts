import { range } from 'd3';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { agent, call, lines, request, span, tool } from '../../extras/traces/fixtures.ts';
import { cpuTime, type Result } from '../measure.ts';

const RUNS = 500;
const STEPS = 19;

/** Letters, because names that differ only in a number are ranked as one. */
const nameOf = (index: number): string => 'x'.repeat(1 + (index % 50));

/** Rounds of ten agents side by side, with 50 agents and 50 tools in all. */
export function rankSavings(): Result {
  const spans = range(RUNS).flatMap((run) => {
    const start = STEPS * Math.floor(run / 10);
    const steps = range(STEPS).map((step) =>
      span(
        `${run}/${run}-${step}`,
        start + step,
        start + step + 1,
        step % 2 ? tool(nameOf(run + step)) : call(),
      ),
    );
    return [span(String(run), start, start + STEPS, agent(nameOf(run))), ...steps];
  });
  const [trace] = parseTraces([{ name: 'run.json', content: lines(request(spans)) }]).traces;
  const start = cpuTime();
  replayTrace(trace);
  return {
    work: `Rank what would save most in a trace of ${trace.spans.length.toLocaleString('en')} spans`,
    result: `${((cpuTime() - start) / 1000).toFixed(2)} s`,
    target: '≤ 1 s',
  };
}
