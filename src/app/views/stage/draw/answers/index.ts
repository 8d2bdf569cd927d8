/** Agents answer one question, and a rule chooses: a vote, a lead, a checker, a debate or a cascade. */
import { range } from 'd3';
import type { Point } from '../../../drawing/draw/surface.ts';
import { addCrashNote } from '../notes.ts';
import type { Draft } from '../script.ts';
import { addTrays, addWaitingTiles } from '../trays.ts';
import { addCascade } from './cascade.ts';
import { addCheck } from './check.ts';
import { addDebate } from './debate.ts';
import { addVote } from './vote.ts';
import { addAttempts, addNote, addVoters, BEAT_SECONDS } from './voters.ts';

export function stageAnswers(draft: Draft): void {
  const { replay, when } = draft;
  const ends = addTrays(draft);
  addWaitingTiles(draft, ends.task, new Map());
  const debatedAt = replay.debates.at(0)?.to ?? Infinity;
  const first = replay.attempts.filter(({ from }) => from < debatedAt);
  const isDebate = replay.rule === 'debate';
  const cast =
    replay.rule === 'cascade'
      ? addCascade(draft, ends)
      : addVoters(draft, ends, range(replay.agents), isDebate ? 0.09 : 0.13, first);
  const placeOf = (agent: number): Point => cast.centre(agent);
  const lie = replay.attempts.find(({ cause }) => cause === 'lie');
  if (lie) addNote(draft, 'lied', 'wrong', when(lie.to), placeOf(lie.agent));
  else addCrashNote(draft, placeOf);
  if (replay.rule === 'cascade') return;
  const answers = addAttempts(draft, cast, first);
  if (replay.rule === 'check') return addCheck(draft, ends, cast, answers);
  const final = replay.debates.length > 0 ? addDebate(draft, ends, cast, answers) : answers;
  const arrived = addVote(draft, ends, cast, final, isDebate ? 0.56 : draft.isNarrow ? 0.42 : 0.38);
  const unasked = cast.agents.filter((agent) => !first.some((one) => one.agent === agent));
  if (isDebate && replay.debates.length === 0)
    draft.notes.unshift({
      text: 'agreed: no debate',
      tone: 'ink',
      from: answers[0]?.readyAt ?? 0,
      at: { x: ends.xAt(0.38), y: draft.axis },
    });
  if (replay.rule === 'lead' && unasked.length > replay.crashes.length)
    addNote(
      draft,
      `${unasked.length} not asked`,
      'ink',
      arrived - BEAT_SECONDS,
      placeOf(unasked[unasked.length - 1]),
    );
}
