import type { ReactNode } from 'react';
import { findStarterId } from '../../programs/twins.ts';
import { subjectOf } from '../../store/playground/presentation.ts';
import { selectedAgent } from '../../view/network/selection.ts';
import { RuleList } from '../inspector/RuleList.tsx';
import { Menu } from '../shell/Menu.tsx';
import { useController, usePlayground, useSession } from './context.ts';

/** The rules of the current run, for the selected agent. */
export function RuleTile({ offersCode = false }: { offersCode?: boolean }): ReactNode {
  const controller = useController();
  const { scenario } = usePlayground('document');
  const session = useSession();
  return (
    <RuleList
      session={session}
      clock={controller.clock}
      agent={selectedAgent(usePlayground('selection'), session.data.n)}
      subject={subjectOf(scenario)}
    >
      {offersCode && findStarterId(scenario) && (
        <button type="button" className="link" onClick={() => controller.setView({ main: 'code' })}>
          Edit a short version as code
        </button>
      )}
    </RuleList>
  );
}

/** The rules behind a button, for layouts without a side column. */
export function RuleMenu(): ReactNode {
  const subject = subjectOf(usePlayground('document').scenario);
  const hasRules = useSession().data.recording.rules?.some(({ path }) => path === subject);
  return (
    hasRules && (
      <Menu label="Rules">
        <div className="playground-chart-menu">
          <RuleTile />
        </div>
      </Menu>
    )
  );
}
