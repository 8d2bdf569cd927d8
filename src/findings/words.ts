/** Takes a document's final curves to its finding and its words. Run, Scaling, Compare and Present show these. */
import type { ExampleAnswer } from '../content/examples/answer.ts';
import {
  type CardFinding,
  type DesignPoint,
  type Evidence,
  namedSize,
  plainText,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import type { Question } from '../content/examples/question.ts';
import { runsOf } from '../document/designs.ts';
import { formatPlotted, formatTime, keepTogether } from '../document/format.ts';
import { contrastOf } from '../document/givenLabels.ts';
import { lineupOf } from '../document/lineup.ts';
import { locateSelected } from '../document/selectedRun.ts';
import type { AnswerCurve } from './answer.ts';
import { cutToDots, planDots } from './dots.ts';
import { wordContest } from './general/contestWords.ts';
import { wordGeneral } from './general/headline.ts';
import { isOwnExperiment, type ScalingSetup } from './points/setup.ts';
import { findDrawnRow } from './points/variants.ts';
import { findingOf, readFacts } from './general/readFacts.ts';
import { hasOutsideChanges, hasStrongChanges, listAddedFaults } from './curves/outsideChanges.ts';
import { haveUnequalSizes, meanAt, onlyAt, resultAt, type SimulatedCurve } from './curves/reading.ts';
import { markSimulated } from './curves/realTeams.ts';
import { markBound, needsLeftOut, readLeftOut } from '../analysis/statistics/leftOut.ts';
import { wordFailures } from './general/warnings.ts';
import { findComparedRow } from '../content/schema/rows.ts';

/** Whether the example's runs differ only in their place on the axis, so that one curve stands for all of them. */
const shareOneCurve = ({ catalog, document, axis, variants, gaps }: ScalingSetup): boolean =>
  variants.length === 1 &&
  gaps.omitted === 0 &&
  contrastOf(catalog, document).every((path) => path === axis.path);

/** An example reads a line from end to end, so it would overlook the sizes at which a change makes runs fail. */
const breaksDown = (setup: ScalingSetup, curves: readonly SimulatedCurve[]): boolean =>
  curves.some(
    ({ points, samples, variant }) =>
      points.length < setup.axis.values.length ||
      samples.some(({ violated }) => violated) ||
      variant.plan.sizeLimit,
  ) && hasOutsideChanges(setup);

/** An example's sentence about three or more designs need not mention the one that the user has selected. */
const singlesOutRun = ({ document }: ScalingSetup): boolean =>
  document.pinned.length > 1 && locateSelected(document) !== undefined;

/** A card's answer, with the curves in the order in which it names them. */
interface Card extends ExampleAnswer {
  ordered: readonly SimulatedCurve[];
}

/** Undefined if the example has no words for these whole curves. A kept run that is only a dot leaves them true. */
function findCard(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
  part: 'word' | 'ask' = 'word',
): Card | undefined {
  const { catalog, document, repeats } = setup;
  if (singlesOutRun(setup) || haveUnequalSizes(setup, curves)) return undefined;
  if (findComparedRow(document.display) && !findDrawnRow(catalog, document)) return undefined;
  const pinned = document.pinned.filter((_, i) => !repeats.some(({ index }) => index === i + 1));
  const { answer, order } = lineupOf(catalog, repeats.length > 0 ? { ...document, pinned } : document);
  const lacksDesign = curves.length <= (shareOneCurve(setup) ? 0 : pinned.length);
  if (!answer?.[part] || !isOwnExperiment(setup) || lacksDesign) return undefined;
  if (part === 'word' && answer.reads) return undefined;
  const ordered =
    pinned.length > 0 && curves.length > 1
      ? order.map((run) => curves[run])
      : curves.toSorted((a, b) => a.variant.colourIndex - b.variant.colourIndex);
  return { ...answer, ordered };
}

function cardFindingOf(setup: ScalingSetup, { ordered, reads }: Card): CardFinding {
  const { measure, variants, sampling, parameter, axis } = setup;
  function quote(point: DesignPoint, metric?: string): string {
    const info = metric ? variants[0].plan.metrics.find(({ id }) => id === metric) : measure;
    const figure = keepTogether(formatPlotted(metric ? point.metric(metric) : point.mean, info?.unit));
    return markBound(figure, { leftOut: readLeftOut(info?.leavesOut, (id) => point.metric(id)) });
  }
  // A few points show no trend.
  const described = reads ? ordered.map((curve) => onlyAt(curve, Number(parameter.value))) : ordered;
  const finding = { ...findingOf(setup, ordered), hasOtherSettings: hasStrongChanges(setup, ordered) };
  return {
    ...finding,
    quote,
    axis: axis.path,
    duration: keepTogether(formatTime(sampling.seconds, sampling.seconds, 2)),
    target: sampling.target,
    // Few settings need these words, and a drag should not wait for them.
    get general() {
      return wordGeneral(readFacts(setup, described)).wording;
    },
    get contest() {
      const facts = readFacts(setup, described);
      const { contest } = wordGeneral(facts);
      return contest ? wordContest(facts, contest) : [];
    },
  };
}

/**
 * An example may refer to a design by other words than its name, as in "if they share a lock". The sentence needs those
 * words, so a name that the user has typed follows them in brackets.
 */
function withTypedNames({ document, variants }: ScalingSetup, wording?: Wording): Wording | undefined {
  return wording?.map((piece) => {
    const variant = variants.find(({ colourIndex }) => colourIndex === piece.colourIndex);
    const name = variant && document.pinned.length > 0 ? runsOf(document)[variant.index].name : undefined;
    const isNamed = name === undefined || piece.text.toLowerCase().includes(name.toLowerCase());
    return isNamed ? piece : { ...piece, text: `${piece.text} (${name})` };
  });
}

/** An example's words would compare the figures of designs that serve unequal shares, or take a lower bound for a result. */
const hasImbalance = ({ noLead }: CardFinding): boolean =>
  noLead?.kind === 'unequal' || noLead?.kind === 'bound';

/** The card's own headline. Undefined if it has no words for these curves. */
function wordCard(setup: ScalingSetup, card: Card): Wording | undefined {
  const curves = card.ordered;
  const at = Number(setup.parameter.value);
  const dots = curves.map((curve) => ({ curve, at: curve.dotAt ?? at }));
  if (!card.word || !dots.every((dot) => dot.curve.samples.some((one) => one.at === dot.at)))
    return undefined;
  const finding = cardFindingOf(setup, card);
  // General words compare the designs at one value of the axis.
  if (finding.designs.some(({ now }) => Number.isNaN(now.mean)) || hasImbalance(finding))
    return dots.every((dot) => dot.at === at) ? finding.general : undefined;
  const own = withTypedNames(setup, card.word(finding));
  if (!own || !needsLeftOut(dots.map((dot) => resultAt(dot.curve, dot.at)))) return own;
  const facts = readFacts(setup, curves);
  const failures = wordFailures(facts, facts.designs);
  // An example may have fallen back on the general words, which begin with the failures.
  return failures && plainText(own) !== plainText(finding.general) ? say`${failures} ${own}` : own;
}

/** The headline of an example whose words read only dots. The `curves` must be final there. */
export function wordDots(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Wording | undefined {
  const dots = planDots(setup);
  const { answer } = lineupOf(setup.catalog, setup.document);
  return dots && wordCard(setup, { ...answer, ordered: cutToDots(curves, dots) });
}

/** The headline of final curves, which describes the present settings. `isOwn` says that it is the card's. */
export function wordFinding(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
): { phrase: Wording; isOwn: boolean } {
  const card = findCard(setup, curves);
  const isBroken = breaksDown(setup, curves);
  // The example's sentence knows nothing of an added fault, and would put its harm down to the size or the design.
  const addedFaults =
    card && (isBroken || hasStrongChanges(setup, card.ordered)) ? listAddedFaults(setup) : [];
  const own = card && !isBroken && addedFaults.length === 0 ? wordCard(setup, card) : undefined;
  const phrase = own ?? wordGeneral({ ...readFacts(setup, curves), addedFaults }).wording;
  const isOwn = own !== undefined;
  return { phrase: markSimulated(setup.catalog, setup.document, phrase, isOwn), isOwn };
}

/** Whether the headline of these curves will be in general words, whatever their shapes. */
export function hasGeneralWords(setup: ScalingSetup): boolean {
  const { word, reads } = lineupOf(setup.catalog, setup.document).answer ?? {};
  return reads ? !planDots(setup) : singlesOutRun(setup) || !word;
}

/** What the chart of these curves marks for their headline: the size that it names, and their noise. Nothing until all are final. */
export function findMarks(
  setup: ScalingSetup,
  curves: readonly SimulatedCurve[],
): Pick<AnswerCurve, 'named' | 'showsNoise'> {
  if (curves.length === 0 || !curves.every(({ isFinal }) => isFinal) || planDots(setup)) return {};
  const { phrase } = wordFinding(setup, curves);
  return { named: namedSize(phrase), showsNoise: phrase.some(({ isAboutNoise }) => isAboutNoise) };
}

/** The card's own question. It names the example's settings, so it is asked under mild changes only. */
export function askOwnQuestion(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Question | undefined {
  const card = findCard(setup, curves, 'ask');
  if (!card?.ask || breaksDown(setup, curves)) return undefined;
  const finding = cardFindingOf(setup, card);
  return finding.hasOtherSettings || hasImbalance(finding) ? undefined : card.ask(finding);
}

/** The card's own answer to “Why?”. It holds under mild changes only, since others can bring other causes. */
export function explainFinding(setup: ScalingSetup, curves: readonly SimulatedCurve[]): Evidence | undefined {
  const card = findCard(setup, curves);
  const at = Number(setup.parameter.value);
  if (!card?.why || breaksDown(setup, curves)) return undefined;
  if (curves.some((curve) => meanAt(curve, at) === undefined)) return undefined;
  const finding = cardFindingOf(setup, card);
  return finding.hasOtherSettings || !card.word?.(finding) ? undefined : card.why(finding);
}
