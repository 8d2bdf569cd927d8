import type { ReactNode } from 'react';
import { ResultSentence } from './ResultSentence.tsx';

/** The result in a row of its own. A long sentence gets smaller letters, so that the row keeps its height. */
export function FindingRow(): ReactNode {
  return (
    <div className="playground-finding">
      <ResultSentence />
    </div>
  );
}
