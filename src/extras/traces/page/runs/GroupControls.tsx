import { type ReactNode, useRef } from 'react';
import { chooseGrouping } from '../store/grouping.ts';
import type { TraceSource } from '../store/library.ts';
import { addScores } from '../store/scores.ts';
import type { GroupReport } from '../../groups/report.ts';
import { compareNames } from '../../values.ts';
import { Picker } from '../../../../app/views/drawing/ToolbarControls.tsx';

const NO_GROUPING = '';
const KEY_LABELS = new Map([
  [NO_GROUPING, 'Nothing'],
  ['folder', 'Folder'],
  ['agents', 'Number of agents'],
  ['model', 'Model'],
  ['file', 'File'],
]);

const DIRECTIONS = [
  { id: 'higher', label: 'Higher' },
  { id: 'lower', label: 'Lower' },
];

const toOptions = (ids: readonly string[]): { id: string; label: string }[] =>
  ids.map((id) => ({ id, label: id }));

function ScoresButton(): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  const open = (element: HTMLInputElement): void => {
    const file = element.files?.[0];
    element.value = '';
    if (file) void addScores([file]);
  };
  return (
    <>
      <button
        type="button"
        className="button"
        title="A CSV of trace id or file name, and score"
        onClick={() => input.current?.click()}
      >
        Add scores
      </button>
      <input
        ref={input}
        type="file"
        hidden
        accept=".csv,.tsv,.txt"
        aria-label="Scores file"
        onChange={(event) => open(event.target)}
      />
    </>
  );
}

/** Chooses how the runs of an import are grouped and scored, and which group is the baseline. */
export function GroupControls({ source, report }: { source: TraceSource; report: GroupReport }): ReactNode {
  const { grouping, groups } = report;
  const keys = new Set([NO_GROUPING, ...grouping.keys, grouping.by ?? NO_GROUPING]);
  return (
    <>
      <Picker
        label="Group by"
        value={grouping.by ?? NO_GROUPING}
        options={Array.from(keys, (id) => ({ id, label: KEY_LABELS.get(id) ?? id }))}
        onChange={(key) => chooseGrouping(source, { groupBy: key || null, baseline: undefined })}
      />
      {groups.length > 1 && (
        <Picker
          label="Baseline"
          value={groups[0].name}
          options={toOptions(groups.map(({ name }) => name).toSorted(compareNames))}
          onChange={(baseline) => chooseGrouping(source, { baseline })}
        />
      )}
      {grouping.scoreKey && grouping.scoreKeys.length > 1 && (
        <Picker
          label="Score"
          value={grouping.scoreKey}
          options={toOptions(grouping.scoreKeys)}
          onChange={(scoreKey) => chooseGrouping(source, { scoreKey, scoreDirection: undefined })}
        />
      )}
      {grouping.scoreKey && (
        <Picker
          label="Better score"
          value={grouping.scoreDirection}
          options={DIRECTIONS}
          onChange={(id) => chooseGrouping(source, { scoreDirection: id === 'lower' ? 'lower' : 'higher' })}
        />
      )}
      <ScoresButton />
    </>
  );
}
