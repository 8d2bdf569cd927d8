import type { ReactNode } from 'react';
import type { PartDescription } from '../../../engine/contract/description.ts';
import { showError } from '../../common/store/errors.ts';
import { useController, usePlayground } from '../context.ts';
import { chooseModule } from './store/choosing.ts';
import { describePresent, menuOf, taglineOf } from './store/moduleMenu.ts';
import { currentSettings } from '../store/state.ts';
import './moduleList.css';

/** The faults or mitigations that can act, by topic, each with a line that describes it or says that it is there already. */
export function ModuleList({ family }: { family: 'faults' | 'remedies' }): ReactNode {
  const controller = useController();
  const scenario = currentSettings(controller.state);
  const catalog = usePlayground('catalog');
  const { display } = usePlayground('document');
  function item(module: PartDescription): ReactNode {
    const { id, label, summary } = module;
    const reason = describePresent(scenario, display, family, id);
    return (
      <button
        key={id}
        type="button"
        className="menu-item"
        aria-label={reason === null ? label : `${label} (${reason})`}
        title={summary}
        disabled={reason !== null}
        onClick={() => chooseModule(controller, family, id).catch(showError)}
      >
        {label}
        <small>{reason ?? taglineOf(module)}</small>
      </button>
    );
  }
  const groups = menuOf(catalog, scenario, family);
  if (groups.length === 0) return <p className="module-list muted">None would have an effect here.</p>;
  return groups.map(({ label = 'Other', modules }) => (
    <div key={label} className="module-list" role="group" aria-label={label}>
      <p aria-hidden>{label}</p>
      {modules.map(item)}
    </div>
  ));
}
