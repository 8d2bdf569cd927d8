import type { ReactNode } from 'react';
import type { ViewName } from '../../../content/documents/document.ts';
import { runsOf } from '../../../findings/document/designs.ts';
import { isStaged } from '../../../findings/document/presentation.ts';
import { findAction } from '../../../findings/document/settle.ts';
import { usePlayground, useRunLabels } from '../context.ts';
import { isPicture } from '../store/views.ts';
import { usePaneFigure } from './LiveNumber.tsx';

function ActionFigure({ run }: { run: number }): ReactNode {
  const figure = usePaneFigure(run);
  const labels = useRunLabels();
  if (!figure?.hasBefore) return null;
  const isNamed = labels.length > 1;
  return (
    <p className="playground-caption" data-run={isNamed ? run : undefined} title={figure.method}>
      {isNamed && `${labels[run]}: `}
      <strong data-stale={figure.isStale}>{figure.value}</strong> {figure.measure}
    </p>
  );
}

/** The figures before the user's action and now, for the runs on the stage. */
export function ActionFigures({ main }: { main: ViewName }): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  if (!findAction(document) || isPicture(main)) return null;
  if (main === 'stage') return <ActionFigure run={0} />;
  return (
    isStaged(catalog, document) && runsOf(document).map((_, run) => <ActionFigure key={run} run={run} />)
  );
}
