import { useMemo } from 'react';
import { readSchedule, type Schedule } from './store/items.ts';
import { useFailures, usePlayground, useSession } from '../../context.ts';

/** Includes the edits in the queue, so that a moved marker does not jump back meanwhile. */
export function useSchedule(): Schedule {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const draft = usePlayground('draft');
  const waiting = usePlayground('edits').slice(1);
  const { scenario, commands } = waiting.reduce(
    (shown, { reschedule }) => reschedule?.(catalog, shown) ?? shown,
    draft ?? document,
  );
  const horizon = usePlayground('horizon');
  const { data } = useSession();
  const { display } = document;
  const failureOf = useFailures();
  return useMemo(
    () =>
      readSchedule(
        catalog,
        { scenario, commands },
        horizon,
        (agent) => data.agentName(agent),
        display,
        failureOf,
      ),
    [catalog, scenario, commands, horizon, data, display, failureOf],
  );
}
