/** The start page's sentence. It follows the settings, and leaves the count to the large figure. */
import { PIXEL_COUNT } from '../../engine/contract/pixels.ts';
import type { ExampleSwitch } from './example.ts';
import { hiddenPicture } from './hiddenPicture.ts';
import { listOf, type Reading } from './resultPhrases.ts';

/** From this size on, sharing with everyone learns more slowly than sharing with neighbours. */
export const CROWDED_AGENTS = 32;

/** With fewer spare clues per pixel than this, losing agents tends to leave pixels that nobody sees. */
const FEW_SPARE_CLUES = 0.75;

function describeObstacles(run: Reading): string | undefined {
  const isOn = ({ path, on = true }: ExampleSwitch): boolean => run.setting(path) === on;
  const present = (hiddenPicture.obstacles ?? []).filter(isOn);
  const unchecked = present.filter(({ remedy }) => !isOn(remedy));
  const names = (some: readonly ExampleSwitch[]): string =>
    listOf(some.map(({ label }) => label.toLowerCase()));
  if (unchecked.length === 1) return unchecked[0].effect;
  if (unchecked.length > 1) return `The group has no remedy for ${names(unchecked)}.`;
  if (present.length > 1) return `The group faces ${names(present)}, with a remedy for each.`;
  return present.at(0)?.remedy.effect;
}

export function describeHiddenPicture(run: Reading): string | undefined {
  // The wording holds for the example's own controls. Other changes get the general sentence.
  if (run.hasOtherSettings) return undefined;
  const agents = Number(run.setting('agents'));
  const links = run.setting('topology.links');
  if (agents === 1 || links === 'none') return 'Alone, an agent has too few clues to find the picture.';
  const seen = agents * Number(run.setting('environment.clues'));
  if (seen < PIXEL_COUNT)
    return `Between them, ${agents} agents see only ${seen} of the ${PIXEL_COUNT} pixels.`;
  const [hasLiars, hasCrashes] = ['faults.1.enabled', 'faults.3.enabled'].map((path) => run.setting(path));
  const spareClues = (hasCrashes ? seen / 2 : seen) / PIXEL_COUNT - 1;
  if ((hasLiars || hasCrashes) && spareClues < FEW_SPARE_CLUES)
    return `So small a group has few clues to spare, and no remedy brings back those of ${hasCrashes ? 'crashed agents' : 'liars'}.`;
  if (hasCrashes && links === 'all' && run.setting('remedies.0.enabled'))
    return 'Everyone is linked already, so there is nothing to reconnect.';
  const obstacles = describeObstacles(run);
  if (obstacles) return obstacles;
  return links === 'all' && agents >= CROWDED_AGENTS
    ? `Telling everyone is slow: each agent sends ${agents - 1} messages a round.`
    : 'No agent can find the picture alone, so they share their guesses.';
}
