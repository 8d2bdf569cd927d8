import { useEffectEvent, useLayoutEffect } from 'react';
import { type Direction, listenToClicker } from '../common/store/clicker.ts';

/** Moves between steps with a clicker or the arrow keys. */
export function useClicker(onPrevious: () => void, onNext: () => void): void {
  const move = useEffectEvent((direction: Direction) => (direction === 'next' ? onNext() : onPrevious()));
  // Listens before the first paint, so that a press on a step that has just appeared is not lost.
  useLayoutEffect(() => listenToClicker((direction) => move(direction), { withArrows: true }), []);
}
