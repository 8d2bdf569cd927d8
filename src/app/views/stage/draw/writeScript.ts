/**
 * Turns the replay of one task into the script of its animation. A `Draft` holds the script, the list of timed
 * marks, while it is being built (see script.ts).
 */
import { max, min, range } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import type { Rect } from '../../drawing/draw/surface.ts';
import { stageAnswers } from './answers/index.ts';
import { columnBox, placeAgents } from './cast.ts';
import { stageDelegation } from './delegation/index.ts';
import { stagePipeline } from './pipeline.ts';
import { placeNotes } from './placeNotes.ts';
import { type Draft, isAnswer, type Script, type StageScale } from './script.ts';
import { stageShelves } from './shelves.ts';
import { createTiming, type Timing } from './timing.ts';

/** The part of a row that a task is drawn in. */
export interface StageRoom {
  area: Rect;
  isNarrow: boolean;
  isFirst: boolean;
}

/** Stands in for a task until the run has finished one. */
export const idleTeam = (agents: number): TaskReplay => ({
  agents,
  serial: -1,
  startedAt: 0,
  endedAt: 0,
  orchestrator: -1,
  dishonest: [],
  crashes: [],
  steps: [],
  readings: [],
  attempts: [],
  aborted: [],
  reviews: [],
  debates: [],
  messages: [],
  causes: [],
});

function stageIdleTeam(draft: Draft): void {
  const { x, width } = draft.area;
  placeAgents(draft, range(draft.replay.agents), columnBox(draft, x + 0.22 * width, 0.25 * width));
}

/** The layout follows from how the team is connected, never from which architecture it is. */
function chooseLayout({ links, rule, steps }: TaskReplay): (draft: Draft) => void {
  if (steps.length === 0) return stageIdleTeam;
  if (links === 'line') return stagePipeline;
  if (rule === undefined) return stageDelegation;
  return links === 'mesh' || rule === 'join' || steps.length > 1 ? stageShelves : stageAnswers;
}

export function writeScript(replay: TaskReplay, timing: Timing, room: StageRoom, scale: StageScale): Script {
  const { area, isNarrow } = room;
  const results = new Set(replay.attempts.map(({ result }) => result));
  const draft: Draft = {
    ...scale,
    replay,
    area,
    isNarrow,
    namesTrays: room.isFirst,
    // A low row leaves room for the captions under its trays.
    axis: area.y + area.height / 2 - (area.height < 110 ? 6 : 0),
    when: (time) => timing(replay, time),
    script: {
      links: [],
      trays: [],
      discs: [],
      pills: [],
      tiles: [],
      dots: [],
      bars: [],
      labels: [],
      omitted: [],
    },
    notes: [],
    errors: [...results].filter((result) => result !== RIGHT && isAnswer(result)),
  };
  chooseLayout(replay)(draft);
  placeNotes(draft);
  return draft.script;
}

/**
 * Where playback enters a task. Agents that answer one question show only question marks while they think, so it enters
 * once every row has an answer, and the last result stays until then.
 */
export function findEntry(replays: readonly TaskReplay[]): number {
  if (replays.some((replay) => chooseLayout(replay) !== stageAnswers)) return 0;
  const timing = createTiming(replays);
  return max(replays, (replay) => min(replay.attempts, ({ to }) => timing(replay, to))) ?? 0;
}

/** When the last mark has come to rest. */
export const durationOf = ({ tiles, labels }: Script): number =>
  max([...tiles, ...labels], ({ from }) => from) ?? 0;

/** The moments at which stepping stops, unsorted: where a tile has come to rest, and in the middle of each flight. */
export const listMoments = ({ tiles, dots }: Script): number[] =>
  [...tiles, ...dots].map(({ route, from, to }) => (route.length > 1 ? (from + to) / 2 : from));
