import { type RefObject, useLayoutEffect } from 'react';

/** The faults and mitigations that the user has worked in, which stay as they were left. */
const touched = new WeakSet<Element>();

function foldToFit(column: Element): void {
  const folds = [...column.querySelectorAll('.playground-listed')]
    .filter((group) => !touched.has(group))
    .flatMap((group) => group.querySelector('details') ?? []);
  for (const fold of folds) fold.open = true;
  for (const fold of folds) fold.open = column.scrollHeight <= column.clientHeight;
}

/** Folds added faults and mitigations down to their names, the first one first, while the main controls lack room. */
export function useFoldToFit(ref: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const group = ref.current;
    const column = group?.closest('.playground-settings');
    if (!group || !column) return undefined;
    foldToFit(column);
    // An observer must not resize what it observes within the same frame.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => foldToFit(column)));
    for (const element of [column, ...column.children]) observer.observe(element);
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin', 'click'])
      group.addEventListener(type, () => touched.add(group), { signal: listening.signal });
    return () => {
      observer.disconnect();
      listening.abort();
    };
  }, [ref]);
}
