import { type HTMLAttributes, useEffect, useRef } from 'react';
import type { PlaygroundController } from './store/controller.ts';
import type { SliderOffer } from './store/readyStops.ts';

/** A pointer that leaves a slider sooner is on its way to another. */
const HOVER_MS = 200;

type Attention = Pick<HTMLAttributes<HTMLElement>, 'onPointerEnter' | 'onPointerLeave' | 'onFocus'>;

/**
 * Has the runs of a slider's stops prepared while it is on screen. Unless it leads the page, that begins when the user
 * turns to it, which the returned handlers notice. `revise` may depend only on its arguments.
 */
export function useReadyRuns({ ready }: PlaygroundController, slider: SliderOffer | undefined): Attention {
  const path = slider?.path;
  const key = JSON.stringify(slider);
  // oxlint-disable-next-line react/exhaustive-deps, react/exhaustive-effect-dependencies -- the key identifies the slider
  useEffect(() => slider && ready.offer(slider), [ready, key]);
  const hover = useRef<ReturnType<typeof setTimeout>>(undefined);
  if (!path) return {};
  return {
    onPointerEnter() {
      hover.current = setTimeout(() => ready.choose(path), HOVER_MS);
    },
    onPointerLeave: () => clearTimeout(hover.current),
    onFocus: () => ready.choose(path),
  };
}
