/** Small LangGraph runs in the form that OpenInference records. */
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import { call, lines, request, span, tool } from '../fixtures.ts';

export interface Task {
  node: string;
  model?: string;
  copies?: number;
  isInTurn?: boolean;
  /** The tool that it calls. */
  tool?: string;
  seconds?: number;
  input?: number;
  output?: number;
  triggers?: string[];
  /** Attempts that fail before the one that succeeds. */
  failures?: number;
  /** No attempt succeeds, and the run fails. */
  isExhausted?: boolean;
  message?: string;
}

/** The steps of one run. A name stands for a node with one call of a second. */
export type Steps = (string | Task)[][];

export function runSpans(steps: Steps, traceId: string, begin: number): object[] {
  const spans: object[] = [];
  const error = (message = 'Overloaded'): object => ({ status: { code: 2, message } });
  let hasFailed = false;
  let stepStart = begin;
  for (const [step, tasks] of steps.entries()) {
    let stepEnd = stepStart;
    for (const given of tasks) {
      const task: Task = typeof given === 'string' ? { node: given } : given;
      const {
        node,
        model = 'gpt-4o-mini',
        copies = 1,
        seconds = 1,
        input = 100,
        output = 10,
        failures = 0,
        isExhausted = false,
      } = task;
      hasFailed ||= isExhausted;
      for (let copy = 0; copy < copies; copy++) {
        const metadata = JSON.stringify({
          langgraph_step: step + 1,
          langgraph_node: node,
          langgraph_triggers: task.triggers ?? [task.copies ? '__pregel_push' : `branch:to:${node}`],
          langgraph_checkpoint_ns: `${node}:${step}-${copy}`,
        });
        for (let attempt = 0; attempt < failures + Number(!isExhausted); attempt++) {
          const id = `${node}-${step}-${copy}-${attempt}`;
          const start = stepStart + (attempt + (task.isInTurn ? copy : 0)) * seconds;
          const end = start + seconds;
          spans.push(
            span(`graph/${id}`, start, end, { metadata }, attempt < failures ? error(task.message) : {}),
          );
          if (attempt === failures && input > 0)
            spans.push(
              span(`${id}/${id}-call`, start, end, {
                ...call(input, output),
                'gen_ai.request.model': model,
                metadata,
              }),
            );
          if (task.tool) spans.push(span(`${id}/${id}-tool`, start, end, tool(task.tool)));
          stepEnd = Math.max(stepEnd, end);
        }
      }
    }
    stepStart = stepEnd;
  }
  spans.push(span('graph', begin, stepStart, {}, hasFailed ? error() : {}));
  return spans.map((one) => ({ ...one, traceId }));
}

/** The runs are numbered from `first`, and start a minute apart. */
export const graphRunsText = (runs: readonly Steps[], first = 0): string =>
  lines(...runs.map((steps, index) => request(runSpans(steps, `run${first + index}`, 60 * (first + index)))));

export const graphRuns = (runs: readonly Steps[]) =>
  parseTraces([{ name: 'runs.jsonl', content: graphRunsText(runs) }]);

export const repeat = (count: number, steps: Steps): Steps[] => Array.from({ length: count }, () => steps);
