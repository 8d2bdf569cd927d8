import { type ReactNode, useMemo, useState } from 'react';
import { headingOf, showsTableAlone } from '../../document/presentation.ts';
import { describeData, stageLink, withHiddenAnswer } from './store/links.ts';
import type { Capture, CaptureProps } from '../common/capture.ts';
import { downloadDocument } from '../playground/store/saveDocument.ts';
import { Checkbox } from './Checkbox.tsx';
import { ShareLinks } from './ShareLinks.tsx';
import { StageOptions } from './StageOptions.tsx';
import { useCatalog } from './useCatalog.ts';
import { useSharedCapture } from './useSharedCapture.ts';

/** The Share dialog of the Playground and of questions. */
export function ShareStage({ capture }: CaptureProps): ReactNode {
  const shared = useSharedCapture(capture);
  return shared ? <ShareForm capture={shared} /> : <p className="muted">Loading…</p>;
}

function ShareForm({ capture }: { capture: Capture }): ReactNode {
  const [stage, setStage] = useState(capture.stage);
  const { playground: captured, question } = stage;
  const [isHidden, setHidden] = useState(captured?.view.hidesAnswer === true);
  const playground = useMemo(() => captured && withHiddenAnswer(captured, isHidden), [captured, isHidden]);
  const hash = useMemo(() => stageLink({ playground, question }), [playground, question]);
  const catalog = useCatalog();
  const title = catalog && playground ? headingOf(catalog, playground).title : capture.title;
  const data = describeData(capture);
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
      {data && <p className="share-warning">The link and the files hold {data}.</p>}
      <ShareLinks title={title} hash={hash} documents={[playground]} options={stage}>
        {playground && (
          <button type="button" className="button" onClick={() => downloadDocument(title, playground)}>
            Download scenario file
          </button>
        )}
      </ShareLinks>
    </div>
  );
}
