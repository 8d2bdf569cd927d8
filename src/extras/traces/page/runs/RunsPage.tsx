import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { type GroupReport, reportGroups } from '../../groups/report.ts';
import { foldersOf, removeFolder } from '../store/folders.ts';
import { groupingStore } from '../store/grouping.ts';
import type { TraceSource } from '../store/library.ts';
import { formatCount } from '../../../../app/common/format.ts';
import { AddedScores } from '../AddedScores.tsx';
import { BackButton, OpenButtons } from '../OpenButtons.tsx';
import { ImportWarnings } from '../ImportWarnings.tsx';
import { OtherSources } from '../OtherSources.tsx';
import { priceStore, toPricing } from '../store/prices.ts';
import { TraceList, useListedRuns } from '../TraceList.tsx';
import { RunOverview } from './RunOverview.tsx';

/** Until the user chooses, runs are grouped by the first of these keys that gives several groups. */
const DEFAULT_KEYS = ['folder', 'agents'];

/** The runs of an import, grouped and priced as the user chose. */
function useRunReport({ rows, connection }: TraceSource): GroupReport {
  const prices = useStore(priceStore);
  const choices = useStore(groupingStore, (state) => state.choices.get(connection));
  return useMemo(() => {
    const report = (groupBy?: string): GroupReport =>
      reportGroups(rows, toPricing(prices), { ...choices, groupBy });
    // `groupBy` is undefined until the user chooses, and null if they chose no grouping.
    if (choices?.groupBy !== undefined) return report(choices.groupBy ?? undefined);
    const ungrouped = report();
    const key = DEFAULT_KEYS.find((name) => ungrouped.grouping.keys.includes(name));
    return key ? report(key) : ungrouped;
  }, [rows, prices, choices]);
}

function Folders({ source }: { source: TraceSource }): ReactNode {
  const folders = foldersOf(source.files);
  if (folders.length < 2) return null;
  return (
    <ul className="traces-folders" aria-label="Open folders">
      {folders.map((folder) => (
        <li key={folder}>
          {folder}{' '}
          <button
            type="button"
            className="link"
            aria-label={`Remove ${folder}`}
            onClick={() => void removeFolder(source, folder)}
          >
            Remove
          </button>
        </li>
      ))}
    </ul>
  );
}

/** The overview of an import with several runs, above the list of its traces and those of `earlier` imports. */
export function RunsPage({
  source,
  earlier,
}: {
  source: TraceSource;
  earlier: readonly TraceSource[];
}): ReactNode {
  const report = useRunReport(source);
  const others = useListedRuns(earlier);
  return (
    <div className="traces-chooser traces-runs">
      <div className="traces-actions">
        <h1>{formatCount(report.overall?.runs ?? 0, 'run')}</h1>
        <OpenButtons />
        <BackButton />
      </div>
      <Folders source={source} />
      <AddedScores source={source} />
      <RunOverview source={source} report={report} />
      <ImportWarnings sources={[source]} />
      <h2>Traces</h2>
      <TraceList runs={[...report.runs.map((run) => ({ ...run, source })), ...others]} />
      <OtherSources />
    </div>
  );
}
