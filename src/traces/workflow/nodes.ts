/** Learns the tokens, time and failures of one node from its recorded visits. */
import { group, max, mean, median, sum } from 'd3';
import {
  type FailureRule,
  type Law,
  MAX_ATTEMPTS,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { getOrCreate, round } from '../values.ts';
import { evaluate, fitLaw, type LinearFit, type Sample, thin } from './regression.ts';
import { type Attempt, attemptsOf, type RecordedRun, type Visit } from './runs.ts';
import type { ServerFit } from './sharing.ts';

const ASSUMED_ATTEMPTS = 3;
/** Residuals are thinned to these numbers, because a link holds them. */
const MAX_NOISE = 200;
const MAX_NOISE_RUNS = 150;
const MAX_NOISE_PER_RUN = 8;

/** What stays fixed as the width changes: the work in `total`, or the work of `each` copy. */
export const WORK_RULES = ['total', 'each'] as const;
export type WorkRule = (typeof WORK_RULES)[number];

/** A visit with what was known when it began. */
export interface Observation {
  visit: Visit;
  /** The index of its run. */
  run: number;
  width: number;
  /** The output of each other node's latest visit. */
  upstream: ReadonlyMap<string, number>;
}

export interface NodeContext {
  runCount: number;
  /** Whether its copies follow the width. */
  isWide: boolean;
  /** Whether the runs have enough widths to learn their effect. */
  variesWidth: boolean;
  /** Stands in for that effect otherwise. */
  work?: WorkRule;
  /** Set if calls slow each other. The node's time is then that of a call alone. */
  server?: ServerFit;
}

type CallSample = Sample & { run: number };

const successesOf = (visit: Visit): Attempt[] => attemptsOf([visit]).filter(({ hasFailed }) => !hasFailed);

/** The visits of each node, in order of first appearance. */
export function observeNodes(runs: readonly RecordedRun[]): Map<string, Observation[]> {
  const observations = new Map<string, Observation[]>();
  for (const [run, { steps, width }] of runs.entries()) {
    const outputs = new Map<string, number>();
    for (const step of steps) {
      for (const visit of step) {
        const upstream = new Map([...outputs].filter(([node]) => node !== visit.node));
        getOrCreate(observations, visit.node, () => []).push({ visit, run, width, upstream });
      }
      for (const visit of step)
        outputs.set(
          visit.node,
          sum(successesOf(visit), ({ output }) => output),
        );
    }
  }
  return observations;
}

const pool = (values: readonly number[], limit = MAX_NOISE): number[] =>
  thin(
    values.toSorted((a, b) => a - b),
    limit,
  ).map((value) => round(value));

function residualOf(fit: LinearFit, { value, terms }: Sample): number {
  const predicted = evaluate(fit, terms);
  if (fit.isRelative) return predicted > 0 ? value / predicted : 1;
  return Number((value - predicted).toFixed(3));
}

const toLaw = ({ base, per }: LinearFit): Law => ({ base, ...(Object.keys(per).length > 0 && { per }) });

/** Keeps the residuals of each run together, so that a long document or a slow spell affects a whole simulated run. */
function withNoiseByRun(fit: LinearFit, samples: readonly CallSample[], runCount: number): Law {
  const byRun = group(samples, ({ run }) => run);
  const residuals = (own: readonly Sample[] = []): number[] => own.map((sample) => residualOf(fit, sample));
  const runs = thin([...Array(runCount).keys()], MAX_NOISE_RUNS);
  const noiseByRun = runs.map((run) => pool(residuals(byRun.get(run)), MAX_NOISE_PER_RUN));
  const isNeutral = (residual: number): boolean => round(residual) === (fit.isRelative ? 1 : 0);
  if (residuals(samples).every(isNeutral)) return toLaw(fit);
  const noise = noiseByRun.some(({ length }) => length > 0)
    ? { noiseByRun }
    : { noise: pool(residuals(samples)) };
  return { ...toLaw(fit), ...(fit.isRelative && { relative: true }), ...noise };
}

/** Rewrites a law that was recorded at `width` so that the copies share its total at any other width. */
function shareAmongCopies({ base = 0, per = {}, ...noise }: Law, width: number): Law {
  const terms = Object.entries(per).map(([term, coefficient]) =>
    term.endsWith('.output') ? [`${term}/width`, round(coefficient * width, 4)] : [term, coefficient],
  );
  return { base: 0, per: { '1/width': round(base * width, 4), ...Object.fromEntries(terms) }, ...noise };
}

function learnFailure(visits: readonly Visit[]): FailureRule | undefined {
  const attempts = attemptsOf(visits);
  const isOwnFailure = ({ hasFailed, isAborted }: Attempt): boolean => hasFailed && !isAborted;
  const failed = attempts.filter(isOwnFailure);
  if (failed.length === 0) return undefined;
  const copies = visits.flatMap((visit) => visit.copies);
  const isExhausted = copies.some((tries) => tries.every(isOwnFailure));
  const longest = max(copies, ({ length }) => length) ?? 1;
  const waits = copies.flatMap(([first, second]) => (second ? Math.max(0, second.start - first.end) : []));
  return {
    p: round(failed.length / attempts.length),
    attempts: Math.min(MAX_ATTEMPTS, isExhausted ? longest : Math.max(ASSUMED_ATTEMPTS, longest)),
    seconds: { base: 0, noise: pool(failed.map(({ start, end }) => end - start)) },
    ...(waits.length > 0 && { wait: { base: 0, noise: pool(waits) } }),
  };
}

/** All nodes on a server have its speed, and differ only in the time that they spend outside it. */
function shiftTo({ per }: LinearFit, samples: readonly Sample[]): LinearFit {
  const base = median(samples, ({ value, terms }) => value - evaluate({ base: 0, per }, terms)) ?? 0;
  return { base: round(Math.max(0, base), 4), per, isRelative: false };
}

function learnLaws(
  observations: readonly Observation[],
  { runCount, isWide, variesWidth, work, server }: NodeContext,
): Pick<WorkflowNode, 'input' | 'output' | 'seconds' | 'tool'> {
  const widthTerms = ({ width }: Observation): [string, number][] =>
    variesWidth
      ? [
          ['width', width],
          ['1/width', 1 / width],
        ]
      : [];
  const inputTerms = (seen: Observation): Map<string, number> => {
    // Of terms that fit equally well, the first is chosen.
    const terms = new Map(widthTerms(seen));
    for (const [node, output] of seen.upstream) {
      terms.set(`${node}.output`, output);
      if (isWide && variesWidth) terms.set(`${node}.output/width`, output / seen.width);
    }
    return terms;
  };
  const sampleCalls = (read: (call: Attempt, seen: Observation) => Sample): CallSample[] =>
    observations.flatMap((seen) =>
      successesOf(seen.visit).map((call) => ({ ...read(call, seen), run: seen.run })),
    );

  const isTool = observations.every(({ visit }) =>
    attemptsOf([visit]).every(({ modelCalls }) => modelCalls.length === 0),
  );
  const times = sampleCalls(({ start, end, input, output, modelCalls }, seen) => ({
    value: end - start + seen.visit.delay - sum(modelCalls, (call) => server?.slowdownOf(call)),
    terms: new Map([
      ...(isTool ? [] : Object.entries({ output, input })),
      ...(isTool || seen.visit.isSeries ? widthTerms(seen) : []),
    ]),
  }));
  const timeFit = server && !isTool ? shiftTo(server.alone, times) : fitLaw(times, true);
  const isShared = isWide && !variesWidth && work === 'total';
  const scale = (law: Law): Law =>
    isShared ? shareAmongCopies(law, median(observations, ({ width }) => width) ?? 1) : law;
  // Time that follows the tokens shrinks with them.
  const time = withNoiseByRun({ ...timeFit, isRelative: timeFit.isRelative || isShared }, times, runCount);
  const seconds = time.per ? time : scale(time);
  if (isTool) return { seconds, tool: true };

  // The copies of a visit read the same material, so they count as one observation of the input.
  const inputFit = fitLaw(
    observations.flatMap((seen) => {
      const value = mean(successesOf(seen.visit), ({ input }) => input);
      return value === undefined ? [] : { value, terms: inputTerms(seen) };
    }),
  );
  const inputs = sampleCalls(({ input }, seen) => ({ value: input, terms: inputTerms(seen) }));
  const outputs = sampleCalls(({ input, output }, seen) => ({
    value: output,
    terms: new Map([['input', input], ...widthTerms(seen)]),
  }));
  const outputFit = { ...fitLaw(outputs), isRelative: true };
  const noise = pool(outputs.map((sample) => residualOf(outputFit, sample)));
  return {
    input: scale(
      withNoiseByRun({ ...inputFit, isRelative: inputFit.isRelative || isShared }, inputs, runCount),
    ),
    output: scale({ ...toLaw(outputFit), ...(noise.some((factor) => factor !== 1) && { noise }) }),
    seconds,
  };
}

export function learnNode(observations: readonly Observation[], context: NodeContext): WorkflowNode {
  const visits = observations.map(({ visit }) => visit);
  const copies = context.isWide ? 'width' : Math.round(mean(visits, (visit) => visit.copies.length) ?? 1);
  const failure = learnFailure(visits);
  return {
    ...(copies !== 1 && { copies }),
    ...learnLaws(observations, context),
    ...(failure && { failure }),
  };
}
