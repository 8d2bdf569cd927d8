import type { ReactNode } from 'react';
import { type OverviewSettings, Systems, type SystemsProps } from '../overview/Systems.tsx';

export function StepOverview(props: SystemsProps): ReactNode {
  return (
    <div className="lesson-overview">
      <div className="overview">
        <Systems {...props} />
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
