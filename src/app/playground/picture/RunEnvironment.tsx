import { type ComponentProps, type ReactNode, useMemo } from 'react';
import { EnvironmentView } from '../../views/environment/EnvironmentView.tsx';
import type { RunFigures } from '../../views/environment/draw/panel.ts';
import { missingFigure } from '../../../findings/runs/figure.ts';
import { useScores } from '../headline/useScores.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';

interface RunEnvironmentProps extends ComponentProps<typeof EnvironmentView> {
  /** 0 is the current run. */
  run: number;
}

/** A run's environment view, whose totals come from the same runs as the large figure above it. */
export function RunEnvironment({ run, ...props }: RunEnvironmentProps): ReactNode {
  const snapshot = useSnapshot();
  const { scores, isStale = false } = useScores() ?? {};
  // The runs with a pane need not be the first ones, so the shared scale covers all.
  const runCount = props.peers && snapshot ? snapshot.runs.length : 1;
  const figures = useMemo(
    (): RunFigures => ({
      run,
      runCount,
      read: (index, metric) => snapshot?.read(index, metric) ?? missingFigure,
      readMean:
        scores &&
        ((index, metric) => {
          const value = scores.runs.at(index)?.means?.[metric];
          return value === undefined ? undefined : { value, isStale };
        }),
    }),
    [run, runCount, snapshot, scores, isStale],
  );
  return <EnvironmentView {...props} run={run} figures={figures} />;
}
