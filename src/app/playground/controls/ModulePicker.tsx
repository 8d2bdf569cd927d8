import { type ReactNode, useState } from 'react';
import { demoFamilies } from '../../../engine/contract/demo.ts';
import { type FamilyDescription, findDescription, finderOf } from '../../../engine/contract/description.ts';
import { PROGRAM_ID } from '../../../engine/contract/program.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { chooseModule } from './store/choosing.ts';
import { searchDemos } from '../../common/store/dialogs.ts';
import { showError } from '../../common/store/errors.ts';
import { menuOf, taglineOf } from './store/moduleMenu.ts';
import { unavailableReason } from '../../../document/availability.ts';
import { isListFamily } from '../../../document/parameters.ts';
import { useController, usePlayground } from '../context.ts';
import { useOffersAllControls } from '../host.ts';
import './moduleOptions.css';

const addLabels = { faults: 'Add fault', remedies: 'Add mitigation' };
const optionalFamilies = new Set(['architecture', 'learner', 'population']);

/** The value of the last entry. No module's id has a space. */
const OTHER_SYSTEMS = 'other systems';

/** Where the browser cannot style a menu's entries, a description follows the name on the same line. */
const CAN_STYLE_OPTIONS = CSS.supports('appearance', 'base-select');

interface PickerProps {
  section: FamilyDescription;
  scenario: Scenario;
  /** The position of the run whose `scenario` it is. Default: 0, the current run. */
  run?: number;
}

/** Chooses among the modules of a family that fit the scenario, or adds a fault or mitigation. */
export function ModulePicker({ section, scenario, run = 0 }: PickerProps): ReactNode {
  const { family, label } = section;
  const controller = useController();
  const catalog = usePlayground('catalog');
  // A lesson or an embed keeps its author's system.
  const leadsToSearch = useOffersAllControls() && demoFamilies.some((one) => one === family);
  // The id that was chosen, until its module has loaded.
  const [pending, setPending] = useState<string | null>(null);
  const isList = isListFamily(family);
  const choice = isList ? undefined : scenario[family];
  const shown = pending ?? choice?.id ?? '';
  const description = choice && findDescription(section, choice);
  const offersNone =
    optionalFamilies.has(family) &&
    (!choice || unavailableReason(finderOf(catalog), scenario, family, '') === null);
  async function choose(id: string): Promise<void> {
    if (id === OTHER_SYSTEMS) return searchDemos(family);
    setPending(id);
    await chooseModule(controller, family, id, run).catch(showError);
    setPending((latest) => (latest === id ? null : latest));
  }
  const option = (id: string, name: string, note: string): ReactNode => (
    <option key={id} value={id} data-note={note}>
      {CAN_STYLE_OPTIONS || id === shown ? name : `${name} – ${note}`}
    </option>
  );
  const groups = menuOf(catalog, scenario, family).map(({ label: topic, modules }) => {
    const options = modules.map((module) => option(module.id, module.label, taglineOf(module)));
    return topic ? (
      <optgroup key={topic} label={topic}>
        {options}
      </optgroup>
    ) : (
      options
    );
  });
  return (
    <select
      className="select module-picker"
      aria-label={isList ? addLabels[family] : label}
      title={description?.summary}
      value={shown}
      disabled={isList && groups.length === 0}
      onChange={({ target }) => (target.value !== '' || !isList) && choose(target.value)}
    >
      {(isList || offersNone) && <option value="">{isList ? addLabels[family] : 'None'}</option>}
      {/* The user's own program is offered only while it is the chosen module. */}
      {choice?.id === PROGRAM_ID && <option value={PROGRAM_ID}>{description?.label}</option>}
      {groups.flat()}
      {leadsToSearch &&
        option(OTHER_SYSTEMS, 'Other systems…', 'Finds a demo, which opens as a new document')}
    </select>
  );
}
