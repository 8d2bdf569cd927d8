import { useMemo, useState } from 'react';
import { findParameter } from '../../../../document/parameters.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import type { Workflow } from '../../../../engine/contract/workflow.ts';
import { announce } from '../../../common/store/announce.ts';
import { useController, usePlayground } from '../../context.ts';
import { type Edit, editWorkflow, readWorkflow } from './store/editing.ts';
import { listNodeChoices, type NodeChoice } from './store/nodeChoices.ts';
import { listNodeFields, type NodeDefaults, type NodeField } from './store/nodeEdits.ts';

/** Applies an edit, and announces it as `change`. It rejects if the edit is refused. */
export type Commit = (edit: Edit, change: string) => Promise<void>;

export interface EditedWorkflow {
  workflow: Workflow;
  defaults: NodeDefaults;
}

/** The current run's workflow. */
export function useWorkflow(): EditedWorkflow {
  const catalog = usePlayground('catalog');
  const { scenario } = usePlayground('document');
  return useMemo(() => {
    const numberOf = (key: string): number =>
      Number(findParameter(catalog, scenario, `environment.${key}`)?.value);
    const price = { input: numberOf('inputPrice'), output: numberOf('outputPrice') };
    return {
      workflow: readWorkflow(catalog, scenario),
      defaults: { failureRate: numberOf('failureRate'), price },
    };
  }, [catalog, scenario]);
}

export interface NodeEditor {
  choices: NodeChoice[];
  fields: NodeField[];
  /** Why the latest edit was refused. */
  error: string;
  commit: Commit;
  /** `commit`, for a control that has no text to keep after a refusal. */
  perform(edit: Edit, change: string): void;
  choose(choice: NodeChoice, option: string): void;
  setField(field: NodeField, text: string): Promise<void>;
}

/** A node's settings, and their edits. Each edit applies to the workflow as earlier edits leave it. */
export function useNodeEditor({ workflow, defaults }: EditedWorkflow, name: string): NodeEditor {
  const controller = useController();
  const [error, setError] = useState('');
  const commit: Commit = async (edit, change) => {
    try {
      await editWorkflow(controller, edit);
      setError('');
      announce(`${name}: ${change}.`);
    } catch (problem) {
      setError(errorText(problem));
      throw problem;
    }
  };
  const perform: NodeEditor['perform'] = (edit, change) => void commit(edit, change).catch(() => undefined);
  return {
    choices: listNodeChoices(workflow, name),
    fields: listNodeFields(workflow, name, defaults),
    error,
    commit,
    perform,
    choose: (choice, option) =>
      perform(
        (latest) =>
          listNodeChoices(latest, name)
            .find(({ label }) => label === choice.label)
            ?.options.find(({ label }) => label === option)
            ?.choose() ?? latest,
        `${choice.label} set to ${option}`,
      ),
    setField: ({ label }, text) =>
      commit(
        (latest) =>
          listNodeFields(latest, name, defaults)
            .find((field) => field.label === label)
            ?.set(text) ?? latest,
        `${label} set to ${text}`,
      ),
  };
}
