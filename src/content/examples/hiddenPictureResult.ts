/** The start page's answer: how much of the picture the agents find, and what its switches do to them. */
import { PIXEL_COUNT } from '../../engine/contract/pixels.ts';
import type { Answer, Reading } from './answer.ts';
import type { NamedSwitch, Obstacle } from '../documents/display.ts';
import { asSentence, listOf } from './resultPhrases.ts';

/** From this size on, sharing with everyone learns more slowly than sharing with neighbours. */
export const CROWDED_AGENTS = 32;

/** With fewer spare clues per pixel than this, losing agents tends to leave pixels that nobody sees. */
const FEW_SPARE_CLUES = 0.75;

/** The match, in percent, from which the picture counts as found. */
const RECOGNIZABLE_MATCH = 80;

function describeObstacles(run: Reading, obstacles: readonly Obstacle[]): string | undefined {
  const isOn = ({ path, on = true }: NamedSwitch): boolean => run.setting(path) === on;
  const present = obstacles.filter(isOn);
  const unchecked = present.filter(({ remedy }) => !isOn(remedy));
  const names = (some: readonly NamedSwitch[]): string =>
    listOf(some.map(({ label }) => label.toLowerCase()));
  if (unchecked.length === 1) return unchecked[0].effect;
  if (unchecked.length > 1) return `there is no remedy for ${names(unchecked)}`;
  if (present.length > 1) return 'each obstacle has its remedy';
  return present.at(0)?.remedy.effect;
}

function explain(run: Reading, obstacles: readonly Obstacle[]): string | undefined {
  // The wording holds for the example's own controls.
  if (run.hasOtherSettings) return undefined;
  const agents = Number(run.setting('agents'));
  const links = run.setting('topology.links');
  if (agents === 1 || links === 'none') return 'alone, an agent has too few clues';
  const seen = agents * Number(run.setting('environment.clues'));
  if (seen < PIXEL_COUNT) return `${agents} agents see only ${seen} of the ${PIXEL_COUNT} pixels`;
  const [hasLiars, hasCrashes] = ['faults.1.enabled', 'faults.3.enabled'].map((path) => run.setting(path));
  const spareClues = (hasCrashes ? seen / 2 : seen) / PIXEL_COUNT - 1;
  if ((hasLiars || hasCrashes) && spareClues < FEW_SPARE_CLUES)
    return `so small a group has few clues to spare for ${hasCrashes ? 'crashes' : 'liars'}`;
  if (hasCrashes && links === 'all' && run.setting('remedies.0.enabled'))
    return 'with everyone linked, there is nothing to reconnect';
  const effect = describeObstacles(run, obstacles);
  if (effect) return effect;
  return links === 'all' && agents >= CROWDED_AGENTS
    ? `telling everyone takes ${agents - 1} messages each`
    : 'each has too few clues alone, so they share their guesses';
}

export const answerHiddenPicture = (obstacles: readonly Obstacle[]): Answer => ({
  source: 'point',
  state(run) {
    const reason = explain(run, obstacles);
    const match = run.value('environment.match');
    const subject = match >= RECOGNIZABLE_MATCH ? 'Yes, they find' : 'They find';
    return `${subject} ${run.text('environment.match')} of it in ${run.time}${reason ? `: ${reason}` : ''}.`;
  },
  // The timeline may end just after a new picture has begun, so its last match says nothing.
  inThisRun(run) {
    const reason = explain(run, obstacles);
    return reason && asSentence(reason);
  },
});
