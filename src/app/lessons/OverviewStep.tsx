import type { ReactNode } from 'react';
import { type OverviewSettings, Systems } from '../overview/Systems.tsx';

export function StepOverview({ settings }: { settings: OverviewSettings }): ReactNode {
  return (
    <div className="lesson-overview">
      <div className="overview">
        <Systems settings={settings} />
      </div>
    </div>
  );
}

/** A lesson step that shows the Overview's six systems beside its text. */
export function OverviewStep(props: { settings: OverviewSettings; children: ReactNode }): ReactNode {
  return (
    <div className="lesson-split">
      <div className="lesson-panel">{props.children}</div>
      <StepOverview settings={props.settings} />
    </div>
  );
}
