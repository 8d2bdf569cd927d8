import { type ReactNode, use } from 'react';
import type { Value } from '../../engine/contract/params.ts';
import type { LiveCommand } from '../../engine/contract/session.ts';
import { showError } from '../common/store/errors.ts';
import { InspectorCard } from '../views/inspector/InspectorCard.tsx';
import { LastRule } from '../views/inspector/RuleList.tsx';
import { RunInspector } from '../views/inspector/RunInspector.tsx';
import type { Selection } from '../views/network/draw/selection.ts';
import { ActionsContext, FixedScenarioContext, useController, usePlayground, useSession } from './context.ts';
import { modulesOf, ownerOf, withValue } from './store/parameters.ts';
import { exampleOf, subjectOf } from './store/presentation.ts';

/** The state, last rule and actions of the selected agent, link or message. */
export function SelectionCard({
  selection,
  isBeside,
}: {
  selection: Selection;
  isBeside: boolean;
}): ReactNode {
  const controller = useController();
  const { clock } = controller;
  const session = useSession();
  const document = usePlayground('document');
  const { scenario } = document;
  // Where an example counts agents, the card first shows why this one counts or not.
  const tally = exampleOf(document)?.tally;
  const subjectPath = tally ? ownerOf(tally.count) : subjectOf(scenario);
  const subject = modulesOf(usePlayground('catalog'), scenario).find(({ path }) => path === subjectPath);
  const send = (command: LiveCommand): Promise<void> => controller.send(command).catch(showError);
  const restartWith = (path: string, value: Value): Promise<void> =>
    controller.restart((settings) => withValue(settings, path, value), { time: 0 }).catch(showError);
  return (
    <InspectorCard selection={selection} isBeside={isBeside}>
      <RunInspector
        source={session}
        clock={clock}
        selection={selection}
        subject={subject?.description.label}
        lastRule={
          selection.kind === 'agent' && <LastRule session={session} clock={clock} agent={selection.agent} />
        }
        onSelect={controller.select}
        onCommand={use(ActionsContext) ? send : undefined}
        onRestartWith={use(FixedScenarioContext) ? undefined : restartWith}
      />
    </InspectorCard>
  );
}
