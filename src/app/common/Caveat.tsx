import { createContext, type ReactNode, use, useEffect, useMemo, useState } from 'react';
import { openHelp } from './store/dialogs.ts';

/** The caveat of the five team designs that are fitted to a paper. public/docs/team-model.md has the test. */
export const LATER_BENCHMARKS_MISS =
  'A hypothesis fitted to one paper. It did not predict two later tests, which found smaller effects.';

/** Whether a `Caveat` appears on this page. Outside a `CaveatOnce`, it always does. */
const CaveatContext = createContext<{ isVisible: boolean; markShown?: () => void }>({
  isVisible: true,
});

/** Keeps a caveat to the first page of a lesson on which the reader meets it. */
export function CaveatOnce({ page, children }: { page: number; children: ReactNode }): ReactNode {
  const [shownOn, setShownOn] = useState<number | null>(null);
  const value = useMemo(
    () => ({
      isVisible: shownOn === null || shownOn === page,
      markShown: () => setShownOn((first) => first ?? page),
    }),
    [shownOn, page],
  );
  return <CaveatContext value={value}>{children}</CaveatContext>;
}

/** One line on how far the team model can be trusted, with a link to the details. */
export function Caveat({
  text = LATER_BENCHMARKS_MISS,
  anchor = 'where-it-fails',
}: {
  text?: string;
  anchor?: string;
}): ReactNode {
  const { isVisible, markShown } = use(CaveatContext);
  useEffect(() => markShown?.(), [markShown]);
  if (!isVisible) return null;
  return (
    <span>
      {text}{' '}
      <button
        type="button"
        className="link"
        aria-label="Details of the team model’s limits"
        onClick={() => openHelp({ page: 'team-model', anchor })}
      >
        Details
      </button>
    </span>
  );
}
