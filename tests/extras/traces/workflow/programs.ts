/** Traces of small programs without graph metadata. Each step writes its spans, and returns the time of its end. */
import { range } from 'd3';
import { parseTraces } from '../../../../src/extras/traces/read.ts';
import { agent, call, lines, request, span, tool } from '../fixtures.ts';

export type Program = (spans: object[], parent: string, start: number) => number;

const FAILED = (message: string): object => ({ status: { code: 2, message } });

/** A span around `inner`. */
export const within =
  (name: string, inner: Program, attributes = {}, error?: string): Program =>
  (spans, parent, start) => {
    const index = spans.push({}) - 1;
    const end = inner(spans, `s${index}`, start);
    const path = [parent, `s${index}`].filter(Boolean).join('/');
    spans[index] = span(path, start, end, attributes, { name, ...(error && FAILED(error)) });
    return end;
  };

export const wait =
  (seconds: number): Program =>
  (_spans, _parent, start) =>
    start + seconds;

/** A model call of 110 tokens that names no agent. */
export const chat = (seconds = 1): Program => within('chat', wait(seconds), call());

export const ask = (name: string, seconds = 1): Program => within(name, chat(seconds), agent(name));

export const fail = (name: string, seconds: number, error = 'Overloaded'): Program =>
  within(name, within('chat', wait(seconds), call(100, 0), error), agent(name), error);

export const use = (name: string, seconds = 1): Program => within(name, wait(seconds), tool(name));

export const inTurn =
  (...programs: Program[]): Program =>
  (spans, parent, start) =>
    programs.reduce((time, program) => program(spans, parent, time), start);

const startAll =
  (choose: (...ends: number[]) => number) =>
  (...programs: Program[]): Program =>
  (spans, parent, start) =>
    choose(...programs.map((program) => program(spans, parent, start)));

export const together = startAll(Math.max);
export const race = startAll(Math.min);

export const copies = (count: number, program: (copy: number) => Program): Program[] =>
  range(count).map(program);

/** One file per width. */
export function recordProgram(program: (width: number, run: number) => Program, widths = [2, 4], count = 6) {
  const files = widths.map((width) => {
    const runs = range(count).map((run) => {
      const spans: object[] = [];
      within('run', program(width, run))(spans, '', 10_000 * width + 100 * run);
      return request(spans.map((one) => ({ ...one, traceId: `${width}-${run}` })));
    });
    return { name: `width-${width}.jsonl`, content: lines(...runs) };
  });
  return parseTraces(files);
}
