/** Reads a card's finding from its final curves. Run and Scaling word it alike. */
import { judgePoint } from '../../../../analysis/studies/scaling/standings.ts';
import {
  type DesignResult,
  type Evidence,
  type Finding,
  say,
  type Standing,
  type Wording,
} from '../../../../content/examples/finding.ts';
import { findAnswer, orderRuns } from '../../result/store/sentence.ts';
import { changesBeyondControls } from '../../store/document/differences.ts';
import { settingsOf } from '../../store/document/givenLabels.ts';
import { describeMissing, type SimulatedCurve, subjectOf } from './reading.ts';
import type { ScalingSetup } from './setup.ts';

function findChange(standings: readonly Standing[], now: Standing): Standing | undefined {
  const reversals = standings.filter(({ winner }) => winner && winner !== now.winner);
  const endOfLead = now.winner && standings.at(standings.findLastIndex(({ winner }) => winner) + 1);
  return reversals.find(({ at }) => at > now.at) ?? endOfLead ?? reversals.at(-1);
}

/** `curves` are in the example's order, and each has a point at the present value of the axis. */
export function readFinding(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Finding {
  const { catalog, original, axis, parameter } = setup;
  const present = Number(parameter.value);
  const { better } = subjectOf(setup);
  const designs = curves.map((curve): DesignResult => {
    const points = curve.points.map(({ n, mean }) => ({
      at: n,
      mean,
      metric: (id: string) => curve.samples.find(({ at }) => at === n)?.means[id] ?? NaN,
    }));
    return {
      label: curve.label,
      colourIndex: curve.variant.colourIndex,
      setting: settingsOf(catalog, curve.variant),
      points,
      now: points.filter(({ at }) => at === present)[0],
      peak: curve.shape.trend === 'peaks' ? points.reduce((a, b) => (b.mean > a.mean ? b : a)) : undefined,
      beats(other, at = present) {
        const verdict = judgePoint([curve, curves[designs.indexOf(other)]], at, better);
        return verdict?.kind === 'winner' && verdict.line === 0;
      },
    };
  });
  const standings = axis.values.flatMap((at): Standing[] => {
    const verdict = judgePoint(curves, at, better);
    const winner = verdict?.kind === 'winner' ? designs[verdict.line] : undefined;
    return verdict ? [{ at, winner, isTie: verdict.kind === 'tie' }] : [];
  });
  const now = standings.find(({ at }) => at === present) ?? { at: present, isTie: false };
  return {
    ...now,
    designs,
    current: designs[curves.findIndex(({ variant }) => variant.index === 0)],
    change: findChange(standings, now),
    hasOtherSettings: changesBeyondControls(catalog, original, curves[0].variant.scenario).length > 0,
  };
}

/** Whether the curves plot what the example does. The user may have chosen another measure, axis or workload. */
function isOwnExperiment({ original, settings, measure, axis, variants }: ScalingSetup): boolean {
  const own = original?.view.scaling ?? {};
  return (
    measure.id === (own.measure ?? variants[0].plan.measures[0].id) &&
    axis.path === (own.against ?? measure.against?.path ?? 'agents') &&
    settings.work === own.work &&
    settings.better === own.better
  );
}

/** The card's headline for its final curves. Undefined if it has no words for these runs or this experiment. */
export function wordFinding(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Wording | undefined {
  const { catalog, document, axis } = setup;
  const word = findAnswer(catalog, document)?.word;
  if (!word || !isOwnExperiment(setup) || curves.length <= document.pinned.length) return undefined;
  // The designs are compared at one size, which must have been run.
  const present = Number(settingsOf(catalog, document)(axis.path));
  const isThere = ({ samples }: SimulatedCurve): boolean => samples.some(({ at }) => at === present);
  if (!curves.every(isThere)) return undefined;
  const lacking = curves.find(({ points }) => !points.some(({ n }) => n === present));
  if (lacking) {
    const samples = lacking.samples.filter(({ at }) => at === present);
    return say`${describeMissing(setup, { ...lacking, samples }, curves.length > 1)}`;
  }
  return word(readFinding(setup, orderCurves(setup, curves)));
}

function orderCurves(
  { catalog, document }: ScalingSetup,
  curves: readonly SimulatedCurve[],
): SimulatedCurve[] {
  return document.pinned.length > 0
    ? orderRuns(catalog, document).map((run) => curves[run])
    : curves.toSorted((a, b) => a.variant.colourIndex - b.variant.colourIndex);
}

/** The card's own answer to “Why?”. It holds for the card's controls, since other settings can bring other causes. */
export function explainFinding(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Evidence | undefined {
  const why = findAnswer(setup.catalog, setup.document)?.why;
  const hasMeans = curves.every(({ points }) => points.some(({ n }) => n === setup.parameter.value));
  if (!why || !hasMeans || !wordFinding(setup, curves)) return undefined;
  const finding = readFinding(setup, orderCurves(setup, curves));
  return finding.hasOtherSettings ? undefined : why(finding);
}
