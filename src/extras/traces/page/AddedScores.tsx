import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { formatCount } from '../../../app/common/format.ts';
import { groupingStore } from './store/grouping.ts';
import type { TraceSource } from './store/library.ts';
import { addScores, dismissRefusal, removeScores, scoreRefusalStore } from './store/scores.ts';

/** The files of scores that were added to an import, in the order in which they count. */
export function AddedScores({ source }: { source: TraceSource }): ReactNode {
  const added = useStore(groupingStore, ({ choices }) => choices.get(source.connection)?.addedScores);
  if (!added?.length) return null;
  return (
    <ul className="traces-folders" aria-label="Added scores">
      {added.map((scores, index) => (
        <li key={index}>
          {scores.name} <span className="muted">({formatCount(scores.byRun.size, 'run')})</span>{' '}
          <button
            type="button"
            className="link"
            aria-label={`Remove ${scores.name}`}
            onClick={() => removeScores(source, scores)}
          >
            Remove
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Why a file of scores was not added, with a button for each folder or column that may be meant. */
export function ScoreRefusal(): ReactNode {
  const refusal = useStore(scoreRefusalStore);
  if (!refusal) return null;
  const { message, files, chosen, folders, columns } = refusal;
  const answers = [
    ...folders.map((folder) => ({ label: folder.split('/').at(-2), choices: { ...chosen, folder } })),
    ...columns.map((column) => ({ label: column, choices: { ...chosen, column } })),
  ];
  const question =
    folders.length > 0 ? 'Which folder are these scores for?' : 'Which column holds the scores?';
  return (
    <div className="traces-status traces-error traces-score-refusal">
      <span role="alert">
        <strong>{answers.length > 0 ? question : 'Could not add the scores.'}</strong> {message}.
      </span>
      <div className="traces-actions">
        {answers.map(({ label, choices }, index) => (
          <button key={index} type="button" className="button" onClick={() => void addScores(files, choices)}>
            {label}
          </button>
        ))}
        <button type="button" className="button" onClick={dismissRefusal}>
          {answers.length > 0 ? 'Cancel' : 'Dismiss'}
        </button>
      </div>
    </div>
  );
}
