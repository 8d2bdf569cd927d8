import type { ViewSettings } from '../../content/schema/document.ts';

/** Loads a view's code while the worker starts. The view itself reports a failure. */
export function preloadView({ main, compared }: ViewSettings): void {
  const picture = main === 'compare' ? compared : main;
  if (main === 'compare' || main === 'stage') import('./sideBySide/CompareView.tsx').catch(() => null);
  if (picture === 'stage') import('./picture/stage/Stage.tsx').catch(() => null);
  if (picture === 'environment') import('./picture/RunEnvironment.tsx').catch(() => null);
  if (picture === 'sequence') import('../views/sequence/SequenceDiagram.tsx').catch(() => null);
}
