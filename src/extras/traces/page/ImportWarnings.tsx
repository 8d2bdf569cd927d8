import type { ReactNode } from 'react';
import type { TraceSource } from './store/library.ts';
import { formatCount } from '../../../app/common/format.ts';
import { LETTERS } from './focus.ts';

export function ImportWarnings({ sources }: { sources: readonly TraceSource[] }): ReactNode {
  const distinct = [...new Set(sources)];
  const warnings = distinct.flatMap((source, index) =>
    source.warnings.map((warning) => (distinct.length > 1 ? `${LETTERS[index]}: ${warning}` : warning)),
  );
  if (warnings.length === 0) return null;
  return (
    <details className="traces-warnings" open={warnings.length <= 2}>
      <summary>{formatCount(warnings.length, 'import warning')}</summary>
      <ul>
        {warnings.map((warning) => (
          <li key={warning}>{warning}</li>
        ))}
      </ul>
    </details>
  );
}
