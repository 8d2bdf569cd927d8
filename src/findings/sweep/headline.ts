/** A question's headline: its reply to the title, and the general headline for the designs that it asks about. */
import { least } from 'd3';
import { compareOutcomes, type Relation } from '../../analysis/statistics/relation.ts';
import { axisPhrase, formatTick, inSentence } from '../../analysis/studies/sweep/format.ts';
import { allDesigns, type DesignLabel, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import { say, type Wording } from '../../content/examples/finding.ts';
import type { Question } from '../../content/questions/question.ts';
import { askedPairs, replies } from '../../content/questions/replies.ts';
import { formatPlotted } from '../../document/format.ts';
import { CURRENT, KEPT } from '../../document/shortNames.ts';
import type { Design, Lack, Topic } from '../general/facts.ts';
import { wordGeneral } from '../general/headline.ts';
import { type SweepTable, findResult, rulesFor } from './comparison.ts';
import { curveOf, findDuel, promptedDesign, readQuestionFinding, sweptResults } from './question.ts';

/** The result of a run that the visitor has kept, at the settings that it had then. */
export interface KeptResult {
  at: number;
  /** By seed. */
  outcomes: readonly number[];
  colourIndex: number;
}

/** What the page shows besides the curve. */
export interface Circumstances {
  /** The ids of the designs on screen, whose colours their names take. */
  runs?: readonly (string | undefined)[];
  kept?: KeptResult;
  /** The visitor has changed more than the question's presets. */
  isChanged?: boolean;
  /** What holds the single agent back at these settings: "short of time". */
  caveat?: string;
  /** More seeds are to come, so there is no verdict yet. */
  isProvisional?: boolean;
}

export interface QuestionHeadline {
  wording: Wording;
  /** The ids of the designs that it compares, which the curve must show. */
  quoted: readonly string[];
}

function topicOf({ axis, metric }: Question): Topic {
  const { better, unit, id } = metric;
  const name = inSentence(axis.label);
  const isAmount = better === 'less' && unit !== '%';
  return {
    ...metric,
    format: (value) => formatPlotted(value, unit),
    formatSize: (at) => axisPhrase(axis, at),
    parameter: axis.path === 'agents' ? undefined : { name, format: (at) => formatTick(axis, at) },
    growth: axis.increase ?? `More ${name}`,
    kind: isAmount ? (unit === 's' ? 'time' : 'cost') : undefined,
    isTraffic: id === 'world.sent',
  };
}

const asDesign = (line: ReturnType<typeof curveOf>, colourIndex: number): Design => ({
  ...line,
  colourIndex,
  setting: () => undefined,
  samples: [],
});

function readLacks({ metric }: Question, comparison: SweepTable, id: string, at: number): Lack[] {
  const result = findResult(comparison, id, at);
  if (!result?.unfinished) return [];
  const isPartial = result.unfinished < result.sample.outcomes.length;
  return [{ at, reason: metric.missing ?? 'there is no result', isPartial }];
}

/** The yes or no to the title, which compares `pair`. */
function findReply(
  question: Question,
  comparison: SweepTable,
  present: number,
  pair: readonly DesignLabel[],
): string | undefined {
  const reading = readQuestionFinding(question, comparison, present);
  function relate(at = present): Relation {
    const [first = [], second = []] = pair.map(({ id }) => findResult(comparison, id, at)?.outcomes);
    const rules = rulesFor(question.metric);
    return rules.better === 'more'
      ? compareOutcomes(first, second, rules)
      : compareOutcomes(second, first, rules);
  }
  return reading && replies[question.id]?.({ line: reading.line, relate });
}

/** The best team and the stronger single agent, or the two designs that the title names. Empty for other titles. */
function findAsked(question: Question, comparison: SweepTable, at: number): readonly DesignLabel[] {
  const named = (askedPairs[question.id] ?? []).flatMap((id) =>
    question.designs.filter((one) => one.id === id),
  );
  return findDuel(question, comparison, at) ?? named;
}

/** Undefined until every design has been measured at the value of the axis that is nearest to `present`. */
export function wordQuestion(
  question: Question,
  comparison: SweepTable,
  present: number,
  { runs = [], kept, isChanged, caveat, isProvisional }: Circumstances = {},
): QuestionHeadline | undefined {
  const column = least(comparison.columns, ({ at }) => Math.abs(at - present));
  if (!column?.isComplete) return undefined;
  if (isProvisional) return { wording: say`Still measuring…`, quoted: [] };
  const sizes = sweptValues(question.axis);
  // At the axis' start only single agents may run, and then the teams are compared where the guess is.
  const at = sizes.includes(column.at) ? column.at : question.guess.at;
  const pair = findAsked(question, comparison, at);
  const own = kept ? question.designs[0].id : promptedDesign(question);
  const competing = (pair.length > 0 && !kept ? pair : allDesigns(question))
    .filter((design) => design.id === own || pair.includes(design) || !design.unranked)
    .toSorted((a, b) => Number(b.id === own) - Number(a.id === own));
  const lines = competing.map((design, i): Design => {
    const label = kept && i === 0 ? CURRENT : design.label;
    const line = asDesign(curveOf(label, sweptResults(comparison, design)), runs.indexOf(design.id));
    return { ...line, lacks: readLacks(question, comparison, design.id, at) };
  });
  // A kept run has a single point, which may not be at the visitor's size.
  const asked = kept && [lines[0], asDesign(curveOf(KEPT, [kept]), kept.colourIndex)];
  const { wording, compared } = wordGeneral(
    {
      topic: topicOf(question),
      rules: rulesFor(question.metric),
      sizes,
      at,
      designs: asked ?? lines,
      asked,
      caveat: caveat && `The single agent is ${caveat}.`,
    },
    isChanged || kept ? undefined : findReply(question, comparison, column.at, pair),
  );
  return { wording, quoted: competing.filter((_, i) => compared.includes(lines[i])).map(({ id }) => id) };
}
