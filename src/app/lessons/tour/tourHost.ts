import { viewNames } from '../../../content/schema/document.ts';
import type { Step } from '../../../teaching/lessons/lesson.ts';
import type { Host, Part } from '../../playground/host.ts';

/** Of the Playground, a tour keeps the pictures, Play, the timeline, errors and caveats. */
const tourParts: Part[] = ['figures', 'curves', 'river', 'status', 'playback'];

export const tourHost = ({ playground, views, actions, curve }: Step, isCurrent: boolean): Host => ({
  name: 'tour',
  // Why? and the Scaling tab would give away the bend of a curve that the reader draws.
  parts: curve ? tourParts : [...tourParts, 'why'],
  views: viewNames.filter((view) => (views?.includes(view) ?? true) && !(curve && view === 'scaling')),
  edits: actions === false ? ['scenario'] : ['scenario', 'actions'],
  controls: [],
  curve: curve ? 'revealed' : 'always',
  hasShortcuts: isCurrent,
  takesTurns: isCurrent,
  isBesideText: true,
  presetRanges: playground?.view.ranges,
});
