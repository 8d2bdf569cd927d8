import { type ReactNode, useMemo, useState } from 'react';
import { stageLink } from './store/links.ts';
import type { CaptureProps } from '../common/capture.ts';
import { ShareLinks } from './ShareLinks.tsx';
import { StageOptions } from './StageOptions.tsx';

/** The Share dialog of the Playground and of questions. */
export function ShareStage({ capture }: CaptureProps): ReactNode {
  const [stage, setStage] = useState(capture.stage);
  const { playground, question } = stage;
  const hash = useMemo(() => stageLink({ playground, question }), [playground, question]);
  return (
    <div className="share-form">
      <StageOptions
        stage={stage}
        time={capture.time}
        onChange={(patch) => setStage({ ...stage, ...patch })}
      />
      {playground?.view.unrunProgram && (
        <p className="muted">Your edits in the Code tab are included, as text that has not run.</p>
      )}
      <ShareLinks title={capture.title} hash={hash} documents={[playground]} options={stage} />
    </div>
  );
}
