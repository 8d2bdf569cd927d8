import type { ReactNode } from 'react';
import type { ViewName } from '../../../content/documents/document.ts';
import { runsOf } from '../../../findings/document/designs.ts';
import { isStaged } from '../../../findings/document/presentation.ts';
import { findAction } from '../../../findings/document/settle.ts';
import { usePlayground } from '../context.ts';
import { isPicture } from '../store/views.ts';
import { LiveNumber } from './LiveNumber.tsx';

/** The figures before the user's action and now, for the runs that have no pane: a lone one, and those on the stage. */
export function ActionFigures({ main }: { main: ViewName }): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  if (!findAction(document)) return null;
  if (isPicture(main) || main === 'stage') return <LiveNumber run={0} isCaption />;
  return (
    isStaged(catalog, document) &&
    runsOf(document).map((_, run) => <LiveNumber key={run} run={run} isCaption />)
  );
}
