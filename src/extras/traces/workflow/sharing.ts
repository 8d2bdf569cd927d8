/**
 * Detects model calls that slow each other, and learns how their server does so. A call's companions are the calls
 * that overlap it in time. The fit, whose terms are the fields of `Load`, is
 *
 *   seconds = base + a × input + b × output + c × others + d × crowd
 *
 * The last two terms are the delay from sharing: the server also reads the companions' input and writes their output.
 */
import { bisectLeft, group, max, median, sum } from 'd3';
import type { ServerLaw } from '../../../engine/modules/environments/workloads/workflow/server.ts';
import { countPeak } from '../intervals.ts';
import type { Span, Trace } from '../model.ts';
import { round } from '../values.ts';
import { evaluate, fitLaw, type LinearFit, type Sample, thin } from './regression.ts';

/** Calls that overlap by less than this many seconds did not share the server. */
const MIN_OVERLAP = 0.003;
/** A server counts as shared if calls with companions take at least this fraction longer. */
const MIN_SLOWDOWN = 0.1;
/** How often the speed factors of the files and the fit are updated in turn. */
const SPEED_FITS = 8;
/** The fewest calls with companions from which a slowdown is estimated. */
const MIN_ACCOMPANIED = 8;
/** With this many calls without companions, a trace file's speed factor is estimated from them alone. */
const MIN_LONE = 5;
const MAX_FITTED_CALLS = 2000;

/** A model call in Unix seconds. */
interface Call {
  span: Span;
  file: string;
  start: number;
  end: number;
  input: number;
  output: number;
}

/** The node of the workflow that made each model call. */
type CallNodes = ReadonlyMap<Span, string>;

/** What a model call met on its server. */
export interface Load {
  seconds: number;
  input: number;
  output: number;
  /** The input tokens of its companions: the calls that overlap it. */
  others: number;
  /** The sum of n − 1 over its output tokens, where n calls are writing. All are taken to start together. */
  crowd: number;
  /** The same sum of √n − 1. */
  rootCrowd: number;
}

export interface SharedServer {
  model: string;
  /** The share by which calls with companions took longer. */
  slowdown: number;
  /** The most calls that were in progress at once. */
  peak: number;
  loads: Map<Span, Load>;
  /** How the slowdown grows with n: 1 for `crowd`, or 0.5 for `rootCrowd`, which gives a lower prediction. */
  exponent: number;
}

function listCalls(traces: readonly Trace[]): Call[] {
  const calls = traces.flatMap(({ spans, file }) =>
    spans.flatMap((span): Call[] => {
      const { kind, calledAt: start, usage, error, unfinished } = span;
      if (kind !== 'llm' || start === undefined || !usage || error || unfinished) return [];
      const end = start + (span.end - span.start);
      return [{ span, file: file ?? '', start, end, input: usage.input ?? 0, output: usage.output ?? 0 }];
    }),
  );
  return calls.toSorted((a, b) => a.start - b.start);
}

/** `calls` is in order of start. */
function createLoadFinder(calls: readonly Call[]): (call: Call) => Load {
  const starts = calls.map(({ start }) => start);
  const longest = max(calls, ({ start, end }) => end - start) ?? 0;
  return (call) => {
    const { start, end, input, output } = call;
    // A call that began more than the longest duration earlier has ended, so only a slice is searched.
    const companions = calls
      .slice(bisectLeft(starts, start - longest), bisectLeft(starts, end))
      .filter(
        (other) => other !== call && Math.min(end, other.end) - Math.max(start, other.start) > MIN_OVERLAP,
      );
    // By companion, the tokens during which both write. Longest first, so the one at index k raises n from k + 1 to k + 2.
    const sharedTokens = companions.map((other) => Math.min(output, other.output)).toSorted((a, b) => b - a);
    return {
      seconds: end - start,
      input,
      output,
      others: sum(companions, (other) => other.input),
      crowd: sum(sharedTokens),
      rootCrowd: sum(sharedTokens, (tokens, k) => tokens * (Math.sqrt(k + 2) - Math.sqrt(k + 1))),
    };
  };
}

const toSample = ({ seconds, input, output, others, crowd, rootCrowd }: Load, exponent = 1): Sample => ({
  value: seconds,
  terms: new Map(Object.entries({ output, input, others, crowd: exponent === 1 ? crowd : rootCrowd })),
});

const hasCompanions = ({ terms }: Sample): boolean => Boolean(terms.get('others') || terms.get('crowd'));

/** The seconds of a sample that the fit attributes to its companions. */
const delayFromCompanions = ({ per }: LinearFit, { terms }: Sample): number =>
  evaluate({ base: 0, per: { others: per.others ?? 0, crowd: per.crowd ?? 0 } }, terms);

/**
 * The share by which calls with companions took longer than they would have alone. Each file gets a speed factor,
 * so that a slow period of the server is not taken for sharing. The factors serve detection only, because they make
 * the coefficients unstable.
 */
function measureSlowdown(calls: readonly Call[], loadOf: (call: Call) => Load, nodes: CallNodes): number {
  const names = [...new Set(calls.map(({ span }) => nodes.get(span)))];
  const samples = thin(calls, MAX_FITTED_CALLS).map((call) => {
    const { value, terms } = toSample(loadOf(call));
    // Each node has a constant of its own, so that a fan-out that is simply slower is not taken for sharing.
    // The constants come first, because the first of several terms that fit equally well is chosen.
    const constants = names.map((name) => [`node ${name}`, Number(name === nodes.get(call.span))] as const);
    return { value, terms: new Map([...constants, ...terms]), file: call.file };
  });
  const accompanied = samples.filter(hasCompanions);
  if (accompanied.length < MIN_ACCOMPANIED) return 0;
  const files = [...group(samples, ({ file }) => file).values()];
  let fit = fitLaw(samples, { isRobust: true });
  if (files.length > 1)
    for (let pass = 0; pass < SPEED_FITS; pass++) {
      const adjusted = files.flatMap((own) => removeSpeedFactor(own, fit));
      fit = fitLaw(adjusted, { isRobust: true });
    }
  const delay = sum(accompanied, (sample) => delayFromCompanions(fit, sample));
  const secondsAlone = sum(accompanied, ({ terms }) => evaluate(fit, terms)) - delay;
  return delay / secondsAlone;
}

/** Divides the seconds of one file's samples by how much slower than the fit they typically are. */
function removeSpeedFactor(samples: readonly Sample[], fit: LinearFit): Sample[] {
  const lone = samples.filter((sample) => !hasCompanions(sample));
  const reference = lone.length >= MIN_LONE ? lone : samples;
  const factor = median(reference, ({ value, terms }) => value / evaluate(fit, terms)) || 1;
  return samples.map(({ value, terms }) => ({ value: value / factor, terms }));
}

/** The models whose calls slow each other, also across runs that overlap in time. */
export function findSharedServers(traces: readonly Trace[], nodes: CallNodes): SharedServer[] {
  return [...group(listCalls(traces), ({ span }) => span.model ?? '')].flatMap(([model, calls]) => {
    const loadOf = createLoadFinder(calls);
    const slowdown = measureSlowdown(calls, loadOf, nodes);
    if (!(slowdown >= MIN_SLOWDOWN && Number.isFinite(slowdown))) return [];
    const loads = new Map(calls.map((call) => [call.span, loadOf(call)]));
    return { model, slowdown, peak: countPeak(calls, MIN_OVERLAP), loads, exponent: 1 };
  });
}

export interface ServerFit {
  law: ServerLaw;
  /** The time of a call alone. */
  alone: LinearFit;
  /** The seconds that its companions added to a call. */
  slowdownOf(span: Span): number;
}

/** Fits the seconds of `spans`, and divides the terms into those of a call alone and those of its companions. */
export function fitServer({ loads, peak, exponent }: SharedServer, spans: readonly Span[]): ServerFit {
  const known = spans.flatMap((span) => loads.get(span) ?? []);
  const samples = thin(known, MAX_FITTED_CALLS).map((load) => toSample(load, exponent));
  const fit = fitLaw(samples, { isRobust: true });
  const { others = 0, crowd = 0, ...ownCoefficients } = fit.per;
  const toMs = (seconds = 0): number => round(1000 * seconds, 4);
  return {
    law: {
      // Milliseconds per input token of a companion, per output token, and per unit of `crowd`.
      prefillMs: toMs(others),
      stepMs: toMs(ownCoefficients.output),
      slowdownMs: toMs(crowd),
      slowdownExponent: exponent,
      measuredCalls: peak,
    },
    alone: { ...fit, per: ownCoefficients },
    slowdownOf(span) {
      const load = loads.get(span);
      return load ? delayFromCompanions(fit, toSample(load, exponent)) : 0;
    },
  };
}

export const describeSharing = ({ model, slowdown, peak }: SharedServer): string =>
  `Calls${model && ` to ${model}`} slow each other, as on a shared server: with up to ${peak} at once, they took ${Math.round(100 * slowdown)}% longer than alone.`;
