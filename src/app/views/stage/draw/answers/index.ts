/**
 * Agents answer one question, and a rule chooses: a vote, a lead, a checker, a debate or a cascade. A `Draft` holds
 * the script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a simulated time
 * to seconds of the animation. A `Cast` is a group of agents with their places (see ../cast.ts).
 */
import { range } from 'd3';
import type { Cast } from '../cast.ts';
import { addCrashNote } from '../notes.ts';
import { addLabel, type Draft } from '../script.ts';
import { addTrays, addWaitingTiles } from '../trays.ts';
import { addCascade } from './cascade.ts';
import { addCheck } from './check.ts';
import { addDebate } from './debate.ts';
import { addDirectVote, addVote } from './vote.ts';
import { addAttempts, addNote, addVoters, BEAT_SECONDS } from './voters.ts';

const MAX_DIRECT_VOTERS = 4;

/** Where the piles of a vote start, as a share of the way from the task to the answer. */
const pileShare = ({ replay }: Draft): number => (replay.rule === 'debate' ? 0.59 : 0.42);

export function stageAnswers(draft: Draft): void {
  const { replay, isNarrow } = draft;
  // A narrow scene needs the room of the question mark for its piles.
  const ends = addTrays(draft, undefined, !isNarrow);
  if (!isNarrow) addWaitingTiles(draft, ends.task, new Map());
  if (replay.rule === 'cascade') {
    const centreOf = addCascade(draft, ends);
    return noteLieOrCrash(draft, centreOf);
  }

  const debate = replay.debates.at(0);
  const beforeDebate = replay.attempts.filter(({ from }) => !debate || from < debate.to);
  const cast = addVoters(draft, ends, range(replay.agents), beforeDebate);
  noteLieOrCrash(draft, cast.centre);
  const answers = addAttempts(draft, cast, beforeDebate);
  if (replay.rule === 'check') return addCheck(draft, ends, cast, answers);

  const votes = debate ? addDebate(draft, ends, cast, answers) : answers;
  const isSmallVote = replay.rule === 'vote' && replay.agents <= MAX_DIRECT_VOTERS;
  if ((debate || isSmallVote) && !cast.isCrowd) return addDirectVote(draft, ends, cast, votes);
  const answeredAt = addVote(draft, ends, cast, votes, pileShare(draft));
  if (replay.rule === 'debate' && !debate) {
    const abovePile = { x: ends.xAt(pileShare(draft)), y: draft.axis - 27 };
    addLabel(draft, 'agreed: no debate', abovePile, {
      tone: 'ink',
      anchor: 'start',
      from: answers[0]?.readyAt ?? 0,
    });
  }
  // The rule 'lead' stops asking once one answer is far enough ahead.
  const unasked = cast.agents.filter((agent) => !beforeDebate.some((attempt) => attempt.agent === agent));
  if (replay.rule === 'lead' && unasked.length > replay.crashes.length) {
    const lastUnasked = cast.centre(unasked[unasked.length - 1]);
    addNote(draft, `${unasked.length} not asked`, 'ink', answeredAt - BEAT_SECONDS, lastUnasked);
  }
}

function noteLieOrCrash(draft: Draft, centreOf: Cast['centre']): void {
  const lie = draft.replay.attempts.find(({ cause }) => cause === 'lie');
  if (lie) addNote(draft, 'lied', 'wrong', draft.when(lie.to), centreOf(lie.agent));
  else addCrashNote(draft, centreOf);
}
