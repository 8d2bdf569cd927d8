import type { ReactNode } from 'react';
import { axisPhrase } from '../../analysis/studies/sweep/format.ts';
import { allDesigns } from '../../analysis/studies/sweep/sweep.ts';
import { answerKey } from '../../content/questions/answers.ts';
import type { Question } from '../../content/questions/question.ts';
import { hasChanges } from './store/changes.ts';
import { listParameters } from '../views/sweep/store/parameters.ts';
import { EvidenceList } from '../evidence/EvidenceList.tsx';
import { TeamModelNote } from '../evidence/TeamModelNote.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useQuestion } from './context.ts';

const teamFamilies = ['paper', 'prediction', 'calibration', 'handoffs', 'teams', 'tasks'];

/** The evidence families that test the models of each topic. */
const families: Record<Question['topic'], readonly string[]> = {
  'LLM agent teams': teamFamilies,
  'Heterogeneity and incentives': [...teamFamilies, 'econ'],
  'Gossip and communication': ['spread', 'rumour', 'average', 'network'],
  'Consensus and replication': ['consensus', 'membership'],
  'Reinforcement learning': ['games', 'bandit'],
  'Federated learning': ['fed'],
  Services: ['queue', 'reliab'],
  'Fault tolerance': ['reliab', 'network', 'models'],
  Industries: ['domains'],
};

function Sensitivity(): ReactNode {
  const [{ question, setting, answers }, model] = useQuestion();
  const { value: catalog = [] } = useAsync('catalog', () => model.loadCatalog());
  const sensitivity = answers?.curves[answerKey(question, setting)]?.sensitivity;
  if (!sensitivity || hasChanges(setting)) return null;
  const { winner, loser, at, holds, settings } = sensitivity;
  const labelOf = (design: string) => allDesigns(question).find(({ id }) => id === design)?.label;
  const strongest = listParameters(catalog, question.scenario).find(
    ({ path }) => path === sensitivity.strongest,
  );
  return (
    <p>
      <strong>Sensitivity.</strong> With {axisPhrase(question.axis, at)}, {labelOf(winner)} scored above{' '}
      {labelOf(loser)} in {holds} of {settings} settings of the model’s constants, drawn from plausible
      ranges. {strongest && `“${strongest.param.label}” had the largest effect on the lead. `}
      This tests the constants, not whether real teams behave like the model.
    </p>
  );
}

/** How far this question's model has been checked. */
export function Validation(): ReactNode {
  const [{ question }] = useQuestion();
  const related = families[question.topic];
  return (
    <>
      <p>
        This answer comes from a simulation. The checks below test the models of this topic, not this exact
        experiment. <a href="#evidence">Evidence</a> covers the whole engine.
      </p>
      {related.includes('paper') && <TeamModelNote />}
      <Sensitivity />
      <EvidenceList families={related} />
    </>
  );
}
