import type { ReactNode } from 'react';
import { attemptsOfRuns, repeatsTasks } from '../../groups/attempts.ts';
import type { GroupReport } from '../../groups/report.ts';
import { openAttempts } from '../../../../app/common/store/dialogs.ts';

/** Opens the forecast of voting and best of N for a set of runs. It appears only if they repeat their tasks. */
export function AttemptsButton({ report }: { report: GroupReport }): ReactNode {
  return (
    repeatsTasks(report) && (
      <button
        type="button"
        className="button"
        title="What voting or taking the best of several attempts would add"
        onClick={() => openAttempts({ name: 'Traces', source: attemptsOfRuns(report) })}
      >
        Forecast attempts
      </button>
    )
  );
}
