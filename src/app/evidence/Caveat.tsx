import { createContext, type ReactNode, use, useEffect, useMemo, useState } from 'react';
import { openHelp } from '../common/store/dialogs.ts';

/** What the five fitted team designs declare. The method is in public/docs/team-model.md. */
export const LATER_BENCHMARKS_MISS =
  'A hypothesis fitted to one paper. It did not predict SWE-bench Verified or Terminal-Bench.';

const CaveatContext = createContext<{ isDue: boolean; markShown?: () => void }>({ isDue: true });

/** Keeps a caveat to the first page of a lesson on which the reader meets it. */
export function CaveatOnce({ page, children }: { page: number; children: ReactNode }): ReactNode {
  const [shownOn, setShownOn] = useState<number | null>(null);
  const value = useMemo(
    () => ({ isDue: (shownOn ?? page) === page, markShown: () => setShownOn((first) => first ?? page) }),
    [shownOn, page],
  );
  return <CaveatContext value={value}>{children}</CaveatContext>;
}

/** One line on how far the team model can be trusted, with a link to the details. */
export function Caveat({ text = LATER_BENCHMARKS_MISS }: { text?: string }): ReactNode {
  const { isDue, markShown } = use(CaveatContext);
  useEffect(() => markShown?.(), [markShown]);
  if (!isDue) return null;
  return (
    <span>
      {text}{' '}
      <button
        type="button"
        className="link"
        aria-label="Details of the team model’s limits"
        onClick={() => openHelp({ page: 'team-model', anchor: 'where-it-fails' })}
      >
        Details
      </button>
    </span>
  );
}
