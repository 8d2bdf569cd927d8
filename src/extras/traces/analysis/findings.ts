/**
 * The findings that are shown for one trace, such as its critical path. Each has a function here, and `listFindings`
 * lists them. A span is a recorded operation, which may contain others. A step is a period in which a participant
 * did one thing itself, and its `span` is an index into `Trace.spans`.
 */

import { isWait } from '../build/sequence.ts';
import { formatDuration, formatInteger, formatKnownShare, UNKNOWN } from '../display.ts';
import { totalLength, union } from '../intervals.ts';
import { RETRY_SPAN_NAME, type Span, type Step, type Trace } from '../model.ts';
import { totalTokens } from '../usage.ts';
import { getOrCreate, isObject, parseEmbedded } from '../values.ts';
import type { Timing } from './timing.ts';
import { isTeamMember } from './totals.ts';

export interface Finding {
  id: 'parallelism' | 'criticalPath' | 'coordinatorShare' | 'humanWait' | 'repeatedToolCalls' | 'firstError';
  label: string;
  /** A ratio, fraction, count or number of seconds. Null if unknown or not applicable. */
  value: number | null;
  /** The value in words. */
  text: string;
  detail: string;
  /** Indices into `Trace.spans`. */
  spans: number[];
}

type Result = Omit<Finding, 'id' | 'label'>;

/** Longer tool arguments are compared as written. */
const MAX_NORMALIZED_LENGTH = 2000;
const MIN_UNACCOUNTED_SHARE = 0.01;

const absent = (text: string, detail = ''): Result => ({ value: null, text, detail, spans: [] });
const spansOf = (steps: readonly Step[]): number[] => steps.map(({ span }) => span);

/** The mean number of calls in progress while any is. `totalLength` adds lengths, so overlaps count repeatedly. */
function parallelism({ steps }: Trace, { active }: Timing): Result {
  if (totalLength(active) === 0) return absent(UNKNOWN, 'No call has a duration.');
  const work = steps.filter((step) => !isWait(step)).toSorted((a, b) => a.start - b.start);
  let latestEnd = 0;
  const overlapping = work.filter(({ start, end }, index) => {
    const overlaps = start < latestEnd || (work[index + 1]?.start ?? Infinity) < end;
    latestEnd = Math.max(latestEnd, end);
    return overlaps;
  });
  const value = totalLength(work) / totalLength(active);
  const detail = `${formatDuration(totalLength(work))} of calls in ${formatDuration(totalLength(active))} of activity.`;
  return { value, text: `${value.toFixed(2)}×`, detail, spans: spansOf(overlapping) };
}

function criticalPath({ spans, hasLinks }: Trace, { criticalPath: path, unaccounted }: Timing): Result {
  const value = totalLength(union(path));
  if (value === 0) return absent(UNKNOWN, 'No call has a duration.');
  const shareOf = (steps: readonly Step[]): string =>
    formatKnownShare(totalLength(steps) / totalLength(path));
  const calls = path.filter(({ kind, span }) => kind === 'llm' && !spans[span].error);
  const failed = path.filter(({ kind, span }) =>
    kind === 'llm' ? spans[span].error : spans[span].name === RETRY_SPAN_NAME,
  );
  const failures = failed.length > 0 ? `, ${shareOf(failed)} in failed requests and retries` : '';
  const source = hasLinks ? 'From the links in the log.' : 'Inferred from nesting and timing.';
  const rest =
    unaccounted > MIN_UNACCOUNTED_SHARE * value
      ? ` Nothing accounts for another ${formatDuration(unaccounted)}.`
      : '';
  return {
    value,
    text: formatDuration(value),
    detail: `${shareOf(calls)} in model calls${failures}. ${source}${rest}`,
    spans: spansOf(path),
  };
}

function humanWait({ steps }: Trace, { humanWait: value }: Timing): Result {
  const waits = steps.filter(({ kind, start, end }) => kind === 'human' && end > start);
  return { value, text: value > 0 ? formatDuration(value) : 'none', detail: '', spans: spansOf(waits) };
}

/**
 * The index of the participant that delegates to the most other agents, or -1. In a trace without delegations, all
 * handoffs count.
 */
function findCoordinator({ participants, handoffs }: Trace): number {
  const delegations = handoffs.filter(({ kind }) => kind === 'delegation');
  const recipients = new Map<number, Set<number>>();
  for (const { from, to } of delegations.length > 0 ? delegations : handoffs)
    if (isTeamMember(participants[from]) && isTeamMember(participants[to]))
      getOrCreate(recipients, from, () => new Set()).add(to);
  const [first, second] = [...recipients].toSorted((a, b) => b[1].size - a[1].size);
  if (!first) return -1;
  const [agent, reached] = first;
  // Without delegations, an agent stands out only if it reaches at least two others, and more than the runner-up.
  const runnerUpReach = second?.[1].size ?? 1;
  return delegations.length > 0 || reached.size > runnerUpReach ? agent : -1;
}

function coordinatorShare(trace: Trace): Result {
  const coordinator = findCoordinator(trace);
  if (coordinator < 0) return absent('no coordinator');
  const spans: number[] = [];
  let own = 0;
  let all = 0;
  for (const [index, { participant, kind, usage }] of trace.spans.entries()) {
    all += totalTokens(usage) ?? 0;
    if (participant !== coordinator || (kind !== 'llm' && !usage)) continue;
    own += totalTokens(usage) ?? 0;
    spans.push(index);
  }
  const value = own > 0 ? own / all : null;
  return {
    value,
    text: formatKnownShare(value),
    detail: `${trace.participants[coordinator].name} hands work to the most agents.`,
    spans,
  };
}

/** Ignores the spacing and order of arguments. */
function callSignature({ name, input }: Span): string {
  const parsed =
    typeof input === 'string' && input.length > MAX_NORMALIZED_LENGTH ? input : parseEmbedded(input);
  return JSON.stringify([
    name,
    isObject(parsed) ? Object.entries(parsed).toSorted(([a], [b]) => (a < b ? -1 : 1)) : parsed,
  ]);
}

/**
 * A hash of a tool's input that ignores the order of its words: the sum of the squared hashes of the words. Only
 * inputs with equal hashes need to be parsed and compared.
 */
function wordHash({ input }: Span): number {
  const text = typeof input === 'string' ? input : JSON.stringify(input);
  let sum = 0;
  let word = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    // The digits, and "A" to "z".
    const isInWord = (code >= 0x30 && code <= 0x39) || (code >= 0x41 && code <= 0x7a);
    if (!isInWord) sum = (sum + Math.imul(word, word)) | 0;
    word = isInWord ? (Math.imul(word, 31) + code) | 0 : 0;
  }
  return (sum + word) >> 1;
}

/** The groups of two or more indices that have the same key. */
function duplicatesBy(indices: readonly number[], keyOf: (index: number) => unknown): number[][] {
  const firsts = new Map<unknown, number>();
  const groups = new Map<number, number[]>();
  for (const index of indices) {
    const key = keyOf(index);
    const first = firsts.get(key);
    if (first === undefined) firsts.set(key, index);
    else getOrCreate(groups, first, () => [first]).push(index);
  }
  return [...groups.values()];
}

function repeatedToolCalls({ spans }: Trace): Result {
  const tools = [...spans.keys()].filter((index) => spans[index].kind === 'tool' && spans[index].input);
  if (spans.some(({ hasUnrecordedTools }) => hasUnrecordedTools))
    return absent(UNKNOWN, 'Tool calls are not recorded.');
  if (tools.length === 0 && spans.some(({ kind }) => kind === 'tool'))
    return absent(UNKNOWN, 'Tool arguments are not recorded.');
  const repeated = duplicatesBy(tools, (index) => wordHash(spans[index]))
    .flatMap((similar) => duplicatesBy(similar, (index) => callSignature(spans[index])))
    .toSorted((a, b) => b.length - a.length);
  if (repeated.length === 0) return { ...absent('none'), value: 0 };
  const value = repeated.reduce((sum, { length }) => sum + length - 1, 0);
  const [most] = repeated;
  return {
    value,
    text: formatInteger(value),
    detail: `${spans[most[0]].name} ran ${formatInteger(most.length)} times with the same arguments.`,
    spans: repeated.flat(),
  };
}

/** Errors propagate to parents, so the first is the span that ended first, and the innermost among equals. */
function firstError({ spans, participants, startedAt }: Trace): Result {
  const failed = [...spans.keys()]
    .filter((index) => spans[index].error)
    .toSorted((a, b) => spans[a].end - spans[b].end || b - a);
  if (failed.length === 0) return absent('none');
  const { name, end, error, participant } = spans[failed[0]];
  const owner = participant < 0 ? '' : `${participants[participant].name}, `;
  return {
    value: end,
    text: startedAt === null ? `step ${end}` : `at ${formatDuration(end)}`,
    detail: `${owner}${name}: ${error}`,
    spans: failed,
  };
}

export function listFindings(trace: Trace, timing: Timing): Finding[] {
  // In a trace without times, this replaces each finding that is about time.
  const untimed = trace.startedAt === null ? absent(UNKNOWN) : null;
  return [
    { id: 'parallelism', label: 'Achieved parallelism', ...(untimed ?? parallelism(trace, timing)) },
    { id: 'criticalPath', label: 'Critical path', ...(untimed ?? criticalPath(trace, timing)) },
    { id: 'coordinatorShare', label: 'Coordinator’s token share', ...coordinatorShare(trace) },
    { id: 'humanWait', label: 'Waiting for a human', ...(untimed ?? humanWait(trace, timing)) },
    { id: 'repeatedToolCalls', label: 'Repeated tool calls', ...repeatedToolCalls(trace) },
    { id: 'firstError', label: 'First error', ...firstError(trace) },
  ];
}
