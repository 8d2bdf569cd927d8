/** A short summary of the scene in words, made from the runs' headers. */
import { capitalize } from '../../common/format.ts';
import type { SummaryPart } from '../headline/store/shownWords.ts';
import type { PaneFigure } from './paneFigure.ts';

interface RunWords {
  name?: string;
  /** The design's result, if it has one. */
  result?: PaneFigure;
  cause?: string;
  /** The figure of the run on screen. */
  live?: PaneFigure;
  /** Beside a result, the figure on the picture. Otherwise what `live` hides: how far a race has got, or a mean's value since an action. */
  progress?: string;
  isEarly?: SummaryPart['isEarly'];
}

function wordFigure({ value, measure, absence, mark }: PaneFigure): string {
  return absence ?? `${value} ${measure}${mark ? `, which is ${mark.toLowerCase()}` : ''}`;
}

export function listParts(
  { name, result, cause, live, progress, isEarly }: RunWords,
  run: number,
): SummaryPart[] {
  const liveText = [!result && live && wordFigure(live), progress].filter(Boolean).join(', ');
  const parts: (SummaryPart | undefined)[] = [
    result && {
      kind: 'result',
      run,
      name,
      text: wordFigure(result),
      figure: result.value,
      mean: wordFigure({ ...result, mark: undefined }),
    },
    liveText ? { kind: 'live', run, name, text: liveText, hasBefore: live?.hasBefore, isEarly } : undefined,
    cause ? { kind: 'cause', run, name, text: cause } : undefined,
  ];
  return parts.filter((part) => part !== undefined);
}

/** "Gossip: 2 s until all know, on average. Every listener passes it on." */
export function wordParts(parts: readonly SummaryPart[]): string {
  const sentences = parts.map(({ name, run, text }, i) =>
    name && run !== parts[i - 1]?.run ? `${name}: ${text}.` : `${capitalize(text)}.`,
  );
  return sentences.join(' ');
}

/** An action takes the result off the screen, but only that tells a listener what the action did. */
function withLostResult(live: SummaryPart, before: readonly SummaryPart[]): SummaryPart {
  const mean = before.find(({ kind, run }) => kind === 'result' && run === live.run)?.mean;
  return mean && !live.hasBefore ? { ...live, text: `${live.text}. Before your action: ${mean}` } : live;
}

/** What an action has changed. A result also gives its earlier figure, and leaves no need for a live one. */
export function listChanges(before: readonly SummaryPart[], now: readonly SummaryPart[]): SummaryPart[] {
  const hasResult = now.some(({ kind }) => kind === 'result');
  return now.flatMap((part) => {
    if (part.kind === 'live') return hasResult ? [] : withLostResult(part, before);
    const earlier = before.find(({ kind, run }) => kind === part.kind && run === part.run);
    if (earlier?.text === part.text) return [];
    const hasMoved = earlier?.figure !== undefined && earlier.figure !== part.figure;
    return hasMoved ? { ...part, text: `${part.text}. It was ${earlier.figure}` } : part;
  });
}
