import { type ReactNode, useState } from 'react';
import { Tooltip } from '../common/Tooltip.tsx';
import { splitAtTerms } from './store/markedTerms.ts';

/** A term whose definition loads when it is first hovered or focused. */
function Term({ term, children }: { term: string; children: string }): ReactNode {
  const [definition, setDefinition] = useState('');
  const load = (): void =>
    void import('./store/glossary.ts').then(
      ({ glossary }) => setDefinition(glossary.find((entry) => entry.term === term)?.definition ?? ''),
      () => setDefinition('The definition could not be loaded. Check the connection.'),
    );
  return (
    <Tooltip term text={definition} onActivate={load}>
      {children}
    </Tooltip>
  );
}

/** Plain text in which glossary terms explain themselves on hover and focus. */
export function WithTerms({ text }: { text: string }): ReactNode {
  return splitAtTerms(text).map(({ text: words, term }) =>
    term ? (
      <Term key={term} term={term}>
        {words}
      </Term>
    ) : (
      words
    ),
  );
}
