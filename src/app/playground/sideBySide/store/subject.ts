/** What the visitor's ticks compare, where that changes how the runs are pictured. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import type { Picture } from '../../store/views.ts';

/**
 * Compared topologies each have their own shape: by itself, above the picture that a typical agent has, or above the
 * environment's scene. In `networks`, something else differs, such as the protocol.
 */
export type Subject = 'topologies' | 'topologiesWithTiles' | 'topologiesWithScenes' | 'networks';

export function findSubject(
  { comparison }: Pick<PlaygroundDocument, 'comparison'>,
  picture: Picture,
  hasTiles: boolean,
): Subject | undefined {
  if (!comparison || picture === 'sequence') return undefined;
  if (comparison.path !== 'topology') return picture === 'network' ? 'networks' : undefined;
  if (picture === 'environment') return 'topologiesWithScenes';
  return hasTiles ? 'topologiesWithTiles' : 'topologies';
}

export const comparesTopologies = (subject?: Subject): boolean =>
  subject !== undefined && subject !== 'networks';
