import { createStore } from 'zustand/vanilla';
import type { Scene } from '../../../../engine/contract/scene.ts';
import type { PageCommand } from '../../../common/commands.ts';

export function isEditable(scene: Scene): boolean {
  if (scene.kind === 'grid') return scene.placeable.length > 0;
  return scene.kind === 'matrix' && scene.settings !== undefined;
}

export const describeEditor = ({ kind }: Scene): Omit<PageCommand, 'run'> =>
  kind === 'grid'
    ? { label: 'Edit map', help: 'Draw walls, or move the start and the goal', keywords: 'draw, maze, walls' }
    : { label: 'Edit matrix', help: 'Type the payoffs into the picture', keywords: 'payoffs, rewards, game' };

/** True from a request to edit the scene until its picture, which may still have to load, has opened the editor. */
export const editorRequest = createStore(() => false);
