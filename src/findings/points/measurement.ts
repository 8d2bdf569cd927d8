/**
 * Divides a study into the parts that are stored, and joins their results again. A curve has one part for each point,
 * whose key says only what is simulated. So a headline, a curve and a slider's track share any point that they have in
 * common, whatever they call the design and whichever parameter they vary.
 */
import { patchScenario } from '../../analysis/studies/patchScenario.ts';
import { scaledValues } from '../../analysis/studies/scaling/scaledParameter.ts';
import type { ByPath, Study } from '../../analysis/studies/study.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { hashForKey, isLongText, textReference } from '../../document/links/longTexts.ts';
import { errorText, isObject } from '../../engine/contract/values.ts';

/** Computed points are rounded as shipped ones are, so that the two are equal. */
const DIGITS = 6;
export const POINT_DESIGN = 'point';

/**
 * The most urgent first: the present setting, a view that shows nothing but results, the curve beside a run, the
 * trials of “Why?”, the map beside a run, and the sliders' tracks. The last two leave half of the workers idle, so that
 * the run keeps its pace.
 */
export const PRIORITIES = ['point', 'view', 'curve', 'trial', 'map', 'track'] as const;
export type Priority = (typeof PRIORITIES)[number];

/** The results of a study, or of one of its parts, so far. */
export interface StoredResult {
  samples: readonly Sample[];
  /** One-seed results of an unfinished study: enough to draw a curve, but not to compare designs. */
  provisional?: readonly Sample[];
  /** From 0 to 1; exactly 1 when the study has finished or failed. */
  progress: number;
  error?: string;
  /** The error is that a worker stopped, so the next request tries again. */
  isInterrupted?: boolean;
}

export const notMeasured: StoredResult = { samples: [], progress: 0 };

export interface StudyPart {
  key: string;
  study: Study;
  /** Where a point lies in the study that it was taken from. Absent if the part is the whole study. */
  place?: Pick<Sample, 'design' | 'at'>;
}

/** The points of a curve share most of their modules, which are written only once. */
const texts = new WeakMap<object, string>();

/** JSON with sorted keys, and with references in place of long texts. */
function canonicalText(value: unknown): string {
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(isLongText(value) ? textReference(value) : (value ?? null));
  let text = texts.get(value);
  if (text !== undefined) return text;
  if (isObject(value)) {
    const keys = Object.keys(value)
      .filter((key) => value[key] !== undefined)
      .sort();
    text = `{${keys.map((key) => `"${key}":${canonicalText(value[key])}`).join()}}`;
  } else text = `[${Object.values(value).map(canonicalText).join()}]`;
  texts.set(value, text);
  return text;
}

/** A hash of everything that was asked for, so that a result for other settings is never used. */
export const resultKey = (request: unknown): string => hashForKey(canonicalText(request));

/** Whether a study has one design along at most one number, and each point's runs are independent of the others'. */
function isCurve({ designs, vary, points, until, against, called }: Study): boolean {
  const [patches, axes] = [Object.values(designs), Object.values(vary)];
  if (patches.length !== 1 || axes.length > 1 || (points ?? until ?? against ?? called) !== undefined)
    return false;
  // Replacing a module needs the engine's catalog.
  const isPlain = (path: string): boolean => !path.endsWith('.id') && !(path in vary);
  return Object.keys(patches[0]).every(isPlain) && axes.flat().every((value) => typeof value === 'number');
}

export function splitStudy(study: Study): StudyPart[] {
  if (!isCurve(study)) return [{ key: resultKey(study), study }];
  const { scenario, designs, vary, scaled, bySize, measure, ...rules } = study;
  const [[design, patch]] = Object.entries(designs);
  const metrics = [measure[0], ...measure.slice(1).sort()];
  function partAt(values: ByPath, at: number | null): StudyPart {
    const settings = { ...values, ...patch, ...scaledValues({ scaled, bySize }, values) };
    const point: Study = {
      ...rules,
      scenario: patchScenario(scenario as object, settings, () => undefined),
      vary: {},
      designs: { [POINT_DESIGN]: {} },
      measure: metrics,
    };
    return { key: resultKey(point), study: point, place: { design, at } };
  }
  const path = Object.keys(vary).at(0);
  return path ? vary[path].map((at) => partAt({ [path]: at }, Number(at))) : [partAt({}, null)];
}

export const meanProgress = (results: readonly StoredResult[]): number =>
  results.length === 0 ? 1 : results.reduce((sum, { progress }) => sum + progress, 0) / results.length;

export function joinParts(parts: readonly StudyPart[], results: readonly StoredResult[]): StoredResult {
  if (parts.length === 1 && !parts[0].place) return results[0];
  const collect = (kind: 'samples' | 'provisional'): Sample[] =>
    parts.flatMap(({ place }, i) => (results[i][kind] ?? []).map((sample) => ({ ...sample, ...place })));
  return {
    samples: collect('samples'),
    provisional: collect('provisional'),
    progress: meanProgress(results),
    error: results.find(({ error }) => error)?.error,
    isInterrupted: results.some(({ isInterrupted }) => isInterrupted),
  };
}

// Adding 0 turns -0 into 0, as JSON does.
const round = (value: number): number =>
  Number.isInteger(value) ? value + 0 : Number(value.toPrecision(DIGITS));

export const roundSample = (sample: Sample): Sample => ({
  ...sample,
  outcomes: sample.outcomes.map((value) => (value === null ? null : round(value))),
  means: Object.fromEntries(Object.entries(sample.means).map(([id, mean]) => [id, round(mean)])),
});

/** Removes the study's own field names, which mean nothing on the page. */
export function describeStudyError(error: unknown): string {
  const lines = errorText(error).split('\n');
  return [...new Set(lines.map((line) => line.replace(/^(designs\.[^:]*|vary|scenario): /, '')))].join(' ');
}
