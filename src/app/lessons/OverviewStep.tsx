import type { ReactNode } from 'react';
import { Lazy } from '../common/Lazy.tsx';
import type { OverviewSettings, SystemsProps } from '../overview/Systems.tsx';

const loadSystems = async () => (await import('../overview/Systems.tsx')).Systems;

export function StepOverview(props: SystemsProps): ReactNode {
  return (
    <div className="lesson-overview">
      <div className="overview">
        <Lazy load={loadSystems} props={props} />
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
