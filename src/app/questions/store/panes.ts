/** Which of a question's runs get a picture, and the measured means that head them. Run 0 is the selected design. */
import type { Result } from '../../../analysis/studies/sweep/comparison.ts';
import { formatRoughly } from '../../../analysis/studies/sweep/figures.ts';
import { formatResult, inSentence } from '../../../analysis/studies/sweep/format.ts';
import type { Headline } from '../../../analysis/studies/sweep/headlineParts.ts';
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import type { Design, Question } from '../../../content/questions/question.ts';
import type { StageFigure } from '../../views/stage/draw/figures.ts';
import { singleAgentOf } from './runDocument.ts';

const MAX_STAGE_ROWS = 3;

/** The sentence on screen, and the results at the selected point. */
export interface Measured {
  headline: Headline;
  results: readonly Result[];
  /** They are of an earlier setting. */
  isStale: boolean;
}

/** The runs to picture, with those that the sentence names. Panes keep the question's order, and the stage starts with run 0. */
export function choosePanes(
  question: Question,
  runs: readonly Design[],
  isStage: boolean,
  mentions: Headline['mentions'] = [],
): number[] {
  const single = singleAgentOf(question);
  const named = mentions.flatMap(({ result }) => runs.filter(({ id }) => id === result.design.id));
  const hasOnlyBaselines = !runs.some((run) => question.designs.includes(run));
  const usual = runs.filter(
    (run) => hasOnlyBaselines || (single ? run === single : question.designs.includes(run)),
  );
  const wanted = [...new Set([runs[0], ...runs.filter((run) => run === single), ...named, ...usual])];
  const shown = isStage ? wanted.slice(0, MAX_STAGE_ROWS) : wanted;
  const order = isStage ? runs : allDesigns(question);
  return order.filter((design) => shown.includes(design)).map((design) => runs.indexOf(design));
}

/** A design's point on the curve, rounded as the sentence rounds it. */
export function meanFigure(
  { metric }: Question,
  { id, progressLabel }: Design,
  { headline, results, isStale }: Measured,
): StageFigure {
  const result = results.find(({ design }) => design.id === id);
  const noun = metric.noun ?? inSentence(metric.label);
  const blank = {
    value: '–',
    noun,
    progressLabel,
    help: `${metric.label}: the mean of finished runs, as on the curve.`,
    isTied: false,
    isStale,
    parts: [],
  };
  if (!result) return blank;
  if (result.unfinished > 0) return { ...blank, noun: formatResult(metric, result) };
  const mention = headline.mentions?.find(
    ({ result: { design, at, isBaseline } }) => design.id === id && (isBaseline || at === result.at),
  );
  const value = mention?.figure ?? formatRoughly(metric, result.mean);
  const kind = metric.better === 'more' ? 'right' : 'cost';
  return { ...blank, value, parts: metric.unit === '%' ? [{ kind, share: result.mean / 100 }] : [] };
}
