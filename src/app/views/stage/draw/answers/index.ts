/**
 * Agents answer one question, and a rule chooses: a vote, a lead, a checker, a debate or a cascade. A `Draft` holds
 * the script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a simulated time
 * to seconds of the animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { range } from 'd3';
import type { Point } from '../../../drawing/draw/surface.ts';
import { addCrashNote } from '../notes.ts';
import { addLabel, type Draft } from '../script.ts';
import { addTrays, addWaitingTiles } from '../trays.ts';
import { addCascade } from './cascade.ts';
import { addCheck } from './check.ts';
import { addDebate } from './debate.ts';
import { addVote } from './vote.ts';
import { addAttempts, addNote, addVoters, BEAT_SECONDS } from './voters.ts';

/** Where the piles of a vote start, as a share of the way from the task to the answer. */
function pileShare({ replay, isNarrow }: Draft): number {
  if (replay.rule === 'debate') return 0.59;
  return isNarrow ? 0.42 : 0.39;
}

export function stageAnswers(draft: Draft): void {
  const { replay, when } = draft;
  const ends = addTrays(draft);
  addWaitingTiles(draft, ends.task, new Map());
  const debatedAt = replay.debates.at(0)?.to ?? Infinity;
  const first = replay.attempts.filter(({ from }) => from < debatedAt);
  const isDebate = replay.rule === 'debate';
  const cast =
    replay.rule === 'cascade' ? addCascade(draft, ends) : addVoters(draft, ends, range(replay.agents), first);
  const placeOf = (agent: number): Point => cast.centre(agent);
  const lie = replay.attempts.find(({ cause }) => cause === 'lie');
  if (lie) addNote(draft, 'lied', 'wrong', when(lie.to), placeOf(lie.agent));
  else addCrashNote(draft, placeOf);
  if (replay.rule === 'cascade') return;
  const answers = addAttempts(draft, cast, first);
  if (replay.rule === 'check') return addCheck(draft, ends, cast, answers);
  const final = replay.debates.length > 0 ? addDebate(draft, ends, cast, answers) : answers;
  const arrived = addVote(draft, ends, cast, final, pileShare(draft));
  const unasked = cast.agents.filter((agent) => !first.some((one) => one.agent === agent));
  if (isDebate && replay.debates.length === 0)
    addLabel(
      draft,
      'agreed: no debate',
      { x: ends.xAt(pileShare(draft)), y: draft.axis - 27 },
      { tone: 'ink', anchor: 'start', from: answers[0]?.readyAt ?? 0 },
    );
  if (replay.rule === 'lead' && unasked.length > replay.crashes.length)
    addNote(
      draft,
      `${unasked.length} not asked`,
      'ink',
      arrived - BEAT_SECONDS,
      placeOf(unasked[unasked.length - 1]),
    );
}
