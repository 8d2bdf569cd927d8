import type { ReactNode } from 'react';
import { ResultSentence } from './ResultSentence.tsx';

/**
 * A ref that keeps the CSS variable `--letters`, which sets the font size, at the length of the longest sentence so
 * far. With the current length, the size would change with every digit.
 */
function trackLongestSentence(row: HTMLElement | null): (() => void) | undefined {
  if (!row) return undefined;
  let longest = 1;
  const observer = new MutationObserver(() => {
    longest = Math.max(longest, row.textContent.length);
    row.style.setProperty('--letters', String(longest));
  });
  observer.observe(row, { childList: true, characterData: true, subtree: true });
  return () => observer.disconnect();
}

/** The result in a row of its own. A long sentence gets smaller letters, so that the row keeps its height. */
export function FindingRow(): ReactNode {
  return (
    <div className="playground-finding" ref={trackLongestSentence}>
      <ResultSentence />
    </div>
  );
}
