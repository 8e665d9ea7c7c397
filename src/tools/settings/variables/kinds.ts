// Recognizes the places where a deployment overrides the default of a variable: a Terraform or environment variable, a
// template parameter (CloudFormation or ARM) or a Helm value. Matching the name is not enough, because a name such as
// `timeout` is a key in many unrelated files.
import { findEnvironment } from '../environments.ts';
import { folderOf, findIgnoringCase, normalizeSettingName, type VariableDefault } from '../tree.ts';
import type { Assignment } from './assignments.ts';

interface VariableKind {
  /**
   * Whether an assignment sets this variable. Its `form` is `key` (a mapping entry), `pair` (an item with name and
   * value fields) or `word` (`NAME=value` in a line). Its `context` is the enclosing keys, or the text before a word.
   */
  readonly assigns: (assignment: Assignment, variable: VariableDefault) => boolean;
  /** Whether a file declares or uses a variable of that name, which shows that the file's project has its own. */
  readonly declares: (text: string, name: string, file: string) => boolean;
}

/** The directory of the module, chart or application that a file is part of. */
export const findProject = (file: string): string => folderOf(file).replace(/(?<=^|\/)(?:src\/main|templates)\/.*/, '');

const joinPath = ({ form, context, name }: Assignment): string =>
  form === 'key' && context !== '' ? `${context}.${name}` : name;

export const variableKinds: Readonly<Record<VariableDefault['kind'], VariableKind>> = {
  terraform: {
    assigns: ({ form, name, context, place: { file } }, variable) => {
      if (name !== variable.name) return name === `TF_VAR_${variable.name}`;
      if (form === 'word') return /-var[ ="']+$/.test(context);
      if (file.endsWith('.hcl'))
        return context === 'inputs' || (context === 'locals' && !file.endsWith('terragrunt.hcl'));
      return context === '' && /vars(?:\.json|\.ya?ml)?$/i.test(file);
    },
    declares: (text, name) => text.includes(`variable "${name}"`),
  },
  environment: {
    assigns: (assignment, { name, file }) => {
      // Spring binds APP_ACK_MODE to app.ack-mode.
      if (!/[a-z]/.test(assignment.name)) return normalizeSettingName(assignment.name) === normalizeSettingName(name);
      return assignment.place.file !== file && joinPath(assignment) === name;
    },
    declares: (text, name, file) =>
      text.includes(`\${env:${name},`) || (file.includes('src/main/') && text.includes(`\${${name}:`)),
  },
  parameter: {
    assigns: ({ form, name, context, value }, variable) =>
      name === variable.name &&
      // A template declares a parameter with a type, or as an item of a list.
      findIgnoringCase(value, 'type') === undefined &&
      (form === 'word' || (form === 'key' ? /^$|param[^.]*$/i : /^$|Parameters$/).test(context)),
    declares: (text, name) =>
      [`Ref ${name}`, `Ref: ${name}`, `"Ref": "${name}"`, `parameters('${name}')`].some((use) => text.includes(use)),
  },
  helm: {
    assigns: (assignment, { name, file }) => {
      const [path, chart] = [joinPath(assignment), findProject(file)];
      // The values files next to the chart's own are already applied.
      if (findEnvironment(assignment.place.file).base === `/${chart}`) return false;
      if (assignment.form === 'word') return path === name && assignment.context.includes('--set');
      const parents = ['values', 'valuesObject', chart.split('/').at(-2)];
      return path === name || parents.some((parent) => `.${path}`.endsWith(`.${parent}.${name}`));
    },
    declares: (text, name) => text.includes(`.Values.${name}`),
  },
};
