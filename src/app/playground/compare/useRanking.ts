import { useMemo, useState } from 'react';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import type { Ranking } from '../../../findings/compare/ranking.ts';
import { noteEarlierTuning } from '../../../findings/compare/note.ts';
import {
  type EarlierTuning,
  listRows,
  type RankingSetup,
  setUpRanking,
  withEarlierTuning,
} from '../../../findings/compare/setup.ts';
import { usePlayground } from '../context.ts';
import { useScaling } from '../scaling/useScaling.ts';
import { useTrials } from '../why/useTrials.ts';
import { rankingJobs } from './store/rankingJobs.ts';

export interface ShownRanking {
  setup: RankingSetup;
  ranking?: Ranking;
  /** The ranking before the latest change of the settings. */
  earlier?: Ranking;
}

interface RankingState {
  shown?: ShownRanking;
  /** It belongs to earlier settings. */
  isStale: boolean;
  /** Some figure or curve is still to come. */
  isBusy: boolean;
  /** How many of the rows for the present settings have their figure, while some lack it. */
  progress?: { done: number; total: number };
  /** Why there is no list. */
  problem?: string;
  /** Present if the list was tuned at other settings: a sentence that names them, and the way to tune it at these. */
  tuning?: { note: string; repeat(): void };
}

/** The ids of the rows that the list's job measures. */
const listMeasured = (setup: RankingSetup, ranking?: Ranking): string[] =>
  listRows(setup, ranking?.tuning).flatMap(({ id, unranked }) => (unranked ? [] : id));

function countProgress(setup: RankingSetup, ranking?: Ranking): RankingState['progress'] {
  const ids = listMeasured(setup, ranking);
  const done = ids.filter((id) => ranking?.rows[id]).length;
  return done < ids.length ? { done, total: ids.length } : undefined;
}

/** The list for the settings on screen. After a change, the earlier one stays until all new figures are known. */
export function useRanking(path: string, showsAll: boolean): RankingState {
  const { scaling, error } = useScaling();
  const isDragging = usePlayground('dragged') !== null;
  const planned = scaling?.isCurrent && !scaling.gaps.problem && !isDragging ? scaling : undefined;
  const fresh = useMemo(() => planned && setUpRanking(planned, path, showsAll), [planned, path, showsAll]);
  // Tuning costs about as much as the list, so it is done when the list opens and not after each move of a slider.
  const [remembered, remember] = useState<EarlierTuning & { opened: PlaygroundDocument }>();
  const opened = usePlayground('opened');
  const earlier =
    remembered?.opened === opened && remembered.setup.choice.path === path ? remembered : undefined;
  const setup = useMemo(
    () => (fresh && earlier ? withEarlierTuning(fresh, earlier) : fresh),
    [fresh, earlier],
  );
  const outcome = useTrials(rankingJobs, setup);
  const ranking = outcome?.value;
  const progress = useMemo(() => setup && countProgress(setup, ranking), [setup, ranking]);
  // A shipped or stored list may lack the row of a tick from a link. Keeping its tuning starts a job with that row.
  const isSettled = !progress || outcome?.isFinal;
  if (setup && ranking && isSettled && !earlier && Object.keys(ranking.tuning).length > 0)
    remember({ opened, setup, tuning: ranking.tuning, measured: Object.keys(ranking.rows) });

  const [held, hold] = useState<ShownRanking>();
  const isSameList = held?.setup.choice.path === path;
  const isSameKey = held?.setup.key === setup?.key;
  const replaces = !isSameList || isSameKey || !progress || !held.ranking;
  if (setup && replaces && (held?.setup !== setup || held.ranking !== ranking)) {
    const before = isSameKey ? held?.earlier : held?.ranking;
    hold({ setup, ranking, earlier: isSameList ? before : undefined });
  }
  const hasFailed = outcome?.isFinal && (outcome.isCutShort === true || !ranking);
  const note = earlier && held && isSameList ? noteEarlierTuning(earlier.setup, held.setup) : undefined;
  return {
    tuning: note ? { note, repeat: () => remember(undefined) } : undefined,
    shown: isSameList ? held : undefined,
    isStale: !isSameKey,
    isBusy: !outcome?.isFinal,
    progress,
    problem:
      error ??
      scaling?.gaps.problem ??
      (hasFailed ? 'A worker stopped before the list was complete.' : undefined),
  };
}
