import { type ReactNode, useMemo, useState } from 'react';
import { headingOf, showsTableAlone } from '../../document/presentation.ts';
import { stageLink, withHiddenAnswer } from './store/links.ts';
import type { CaptureProps } from '../common/capture.ts';
import { Checkbox } from './Checkbox.tsx';
import { ShareLinks } from './ShareLinks.tsx';
import { StageOptions } from './StageOptions.tsx';
import { useCatalog } from './useCatalog.ts';

/** The Share dialog of the Playground and of questions. */
export function ShareStage({ capture }: CaptureProps): ReactNode {
  const [stage, setStage] = useState(capture.stage);
  const { playground: captured, question } = stage;
  const [isHidden, setHidden] = useState(captured?.view.hidesAnswer === true);
  const playground = useMemo(() => captured && withHiddenAnswer(captured, isHidden), [captured, isHidden]);
  const hash = useMemo(() => stageLink({ playground, question }), [playground, question]);
  const catalog = useCatalog();
  const title = catalog && playground ? headingOf(catalog, playground).title : capture.title;
  const measured = playground?.view.measured;
  return (
    <div className="share-form">
      <StageOptions
        stage={stage}
        time={capture.time}
        onChange={(patch) => setStage({ ...stage, ...patch })}
      />
      {playground && !showsTableAlone(playground) && (
        <Checkbox label="Hide the answer" checked={isHidden} onChange={setHidden} />
      )}
      {playground?.view.unrunProgram && (
        <p className="muted">Your edits in the Code tab are included, as text that has not run.</p>
      )}
      {measured && (
        <p className="share-warning">
          The link and the HTML file hold your data from {measured.name}: the columns{' '}
          {new Intl.ListFormat('en-GB').format(measured.columns.map((name) => `“${name}”`))}, and no others.
        </p>
      )}
      <ShareLinks title={title} hash={hash} documents={[playground]} options={stage} />
    </div>
  );
}
