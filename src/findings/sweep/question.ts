/** Takes a question's comparison to its curves, its finding and its headline, which has the general wording. */
import { createCurve, type ScalingCurve } from '../../analysis/studies/scaling/curve.ts';
import { describeShortfalls, type Subject } from '../../analysis/studies/scaling/findings.ts';
import {
  axisPhrase,
  formatMetricValue,
  formatTick,
  inSentence,
} from '../../analysis/studies/sweep/format.ts';
import { type DesignLabel, type Sweep, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import {
  type DesignResult,
  type Finding,
  plainText,
  say,
  type Wording,
} from '../../content/examples/finding.ts';
import type { Question } from '../../content/questions/question.ts';
import { contrasts, replies } from '../../content/questions/replies.ts';
import { MAX_HEADLINE_LENGTH, wordBriefly } from '../brief.ts';
import { withDesignName } from '../curves/reading.ts';
import { type Line, readFinding } from '../finding.ts';
import { formatRoughly } from '../format.ts';
import { joinSentences, type Topic, wordContest, wordShapes } from '../general.ts';
import { compareOutcomes } from '../judge.ts';
import { type Comparison, findResult, rankResults, type Result, resultsOf, rulesFor } from './comparison.ts';

function subjectOfSweep({ axis, metric }: Sweep): Subject {
  // An axis's title may end in its unit.
  const name = inSentence(axis.label.replace(/ \(.*\)$/, ''));
  return {
    label: metric.label,
    better: metric.better,
    format: (value) => formatMetricValue(metric, value),
    formatRoughly: (value) => formatRoughly(value, metric.unit),
    formatSize: (at) => axisPhrase(axis, at),
    parameter: axis.path === 'agents' ? undefined : { name, format: (at) => formatTick(axis, at) },
  };
}

export const curveOf = (label: string, results: readonly Result[]): ScalingCurve =>
  createCurve(
    label,
    results.flatMap(({ at, outcomes }) => outcomes.map((value) => [at, value] as const)),
  );

/** A design's results where all designs run. */
function sweptResults(comparison: Comparison, { id }: DesignLabel): Result[] {
  const values = sweptValues(comparison.sweep.axis);
  return resultsOf(comparison, id).filter(({ at }) => values.includes(at));
}

/** Those of some designs that have a result at an axis value, the best first. */
function rankDesigns(comparison: Comparison, designs: readonly DesignLabel[], at: number): DesignLabel[] {
  const results = designs.flatMap(({ id }) => findResult(comparison, id, at) ?? []);
  return rankResults(comparison.sweep.metric, results)
    .filter(({ unfinished }) => unfinished === 0)
    .map(({ design }) => design);
}

/** A question whose axis starts with a single agent asks whether the best team beats the stronger such agent. */
function findDuel(question: Question, comparison: Comparison, present: number): DesignLabel[] | undefined {
  const { axis, designs, baselines = [], guess } = question;
  if (axis.baselineAt === undefined) return undefined;
  const at = sweptValues(axis).includes(present) ? present : guess.at;
  const duel = [designs, baselines].flatMap((some) => rankDesigns(comparison, some, at).slice(0, 1));
  return duel.length === 2 ? duel : undefined;
}

/** The id of the design that the guess is about. A lesson may show only another. */
export const promptedDesign = ({ guess, designs }: Question): string => guess.design ?? designs[0].id;

/** The two lines that a headline describes: a duel's `team` or the one that ends best, and the one asked about or the worst. */
function listFeatured(question: Question, comparison: Comparison, team?: DesignLabel): string[] {
  const { axis, designs, guess } = question;
  const ranked = rankDesigns(comparison, designs, axis.values[axis.values.length - 1]);
  const asked =
    guess.kind === 'design' ? undefined : designs.find(({ id }) => id === promptedDesign(question));
  const main = team ?? ranked.at(0);
  const other = asked && asked !== main ? asked : ranked.findLast((design) => design !== main);
  return [main, other].flatMap((design) => design?.label ?? []);
}

/** Empty unless some of a design's runs end without a result at the visitor's value. The curve marks the others. */
function describeUnfinished(comparison: Comparison, design: DesignLabel, present: number): string {
  const { sweep } = comparison;
  const missing = sweptResults(comparison, design)
    .filter(({ at, unfinished }) => at === present && unfinished > 0)
    .map(({ at, unfinished, sample }) => ({ n: at, count: unfinished, seeds: sample.outcomes.length }));
  const reason = sweep.metric.missing ?? 'there is no result';
  const text = describeShortfalls({ missing, failing: [] }, sweep.axis.values, subjectOfSweep(sweep), reason);
  return text && withDesignName(design.label, text);
}

/** Ways to say what the lines do, the fullest first. A line without a clear trend is described only for want of another. */
function listShapes(swept: Finding, topic: Topic, asked?: string): Wording[] {
  if (swept.designs.length === 0) return [];
  const { featured = [] } = topic;
  const clear = featured.filter((name) =>
    swept.designs.some(({ label, shape }) => label === name && shape.kind !== 'unclear'),
  );
  const both = clear.length > 0 ? clear : featured;
  const one = asked && both.includes(asked) ? [asked] : both.slice(0, 1);
  return [both, one].map((names) => wordShapes(swept, { ...topic, featured: names }));
}

function leadWithFaults(wording: Wording, faults?: string): Wording {
  if (!faults || wording.length === 0) return wording;
  const [first, ...rest] = wording;
  return say`With ${faults}, ${[{ ...first, text: inSentence(first.text) }, ...rest]}`;
}

export interface QuestionReading {
  /** The designs that compete for the lead. */
  contest: Finding;
  /** The line of a design, by its id. Baselines do not change along the axis, and have none. */
  line(id: string): DesignResult | undefined;
  headline: Wording;
}

/**
 * Undefined until every design has been measured. `present` is the visitor's value of the axis, and `runs` has the ids
 * of the designs on screen, whose colours their names take. `faults` names those that the visitor has added.
 */
export function readQuestionFinding(
  question: Question,
  comparison: Comparison,
  present: number,
  runs: readonly (string | undefined)[] = [],
  faults?: string,
): QuestionReading | undefined {
  if (!comparison.columns.every(({ isComplete }) => isComplete)) return undefined;
  const { designs, baselines = [], metric } = question;
  const rules = rulesFor(metric);
  function read(some: readonly DesignLabel[]): Finding {
    const lines = some.map((design): Line => {
      const results = sweptResults(comparison, design);
      return {
        ...curveOf(design.label, results),
        colourIndex: runs.indexOf(design.id),
        setting: () => undefined,
        samples: results.map(({ at, sample }) => ({ at, means: sample.means })),
      };
    });
    const drawn = lines.filter(({ points }) => points.length > 0);
    return readFinding(drawn, rules, present);
  }
  const duel = findDuel(question, comparison, present);
  const contest = read(duel ?? [...designs, ...baselines.filter(({ unranked }) => !unranked)]);
  const swept = read(designs);
  const line = (id: string): DesignResult | undefined =>
    swept.designs.find(({ label }) => label === designs.find((design) => design.id === id)?.label);

  const reply = replies[question.id]?.({
    line,
    relate(pair = duel?.map(({ id }) => id) ?? [], at = present) {
      const [first = [], second = []] = pair.map((id) => findResult(comparison, id, at)?.outcomes);
      return metric.better === 'more'
        ? compareOutcomes(first, second, rules)
        : compareOutcomes(second, first, rules);
    },
  });
  const topic: Topic = {
    ...subjectOfSweep(question),
    isTime: metric.unit === 's',
    name: swept.designs.at(0)?.label,
    namesLoser: duel !== undefined,
    featured: listFeatured(question, comparison, duel?.[0]),
  };
  const whoLeads = wordContest(contest, topic);
  // An unranked baseline is drawn but does not compete, so the claim must not seem to cover it.
  const scope = whoLeads.length > 0 && baselines.some(({ unranked }) => unranked) && 'Among the teams: ';
  const lead = say`${scope}${whoLeads}`;
  const asked = question.guess.kind === 'design' ? undefined : line(promptedDesign(question))?.label;
  const shapes = listShapes(swept, topic, asked);
  const failure = say`${designs.map((design) => describeUnfinished(comparison, design, present)).find(Boolean)}`;
  const pair = (contrasts[question.id] ?? []).flatMap((id) =>
    designs.filter((design) => design.id === id && line(id)),
  );
  // What a headline keeps if only one sentence fits: the turn of a line if that was asked for, or else who leads.
  const main = question.guess.kind === 'axis' || lead.length === 0 ? (shapes.at(-1) ?? lead) : lead;
  const ways =
    pair.length === 2 && plainText(failure) === ''
      ? [[wordBriefly(read(pair), topic)]]
      : [...shapes.map((shape) => [lead, shape, failure]), [main, failure]];
  const headlines = ways.map((sentences) =>
    joinSentences([say`${reply}`, leadWithFaults(joinSentences(sentences), faults)]),
  );
  const headline =
    headlines.find((one) => plainText(one).length <= MAX_HEADLINE_LENGTH) ?? headlines[headlines.length - 1];
  return { contest, line, headline };
}
