import type { PlaygroundController } from '../../store/controller.ts';

/** The result that each Playground shows. There is none while it is stale, or hidden as in a lesson. */
export const shownResults = new WeakMap<PlaygroundController, string>();
