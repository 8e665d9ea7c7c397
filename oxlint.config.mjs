import { importOverrides } from './scripts/lint/import-order.mjs';

const pure = [
  'src/{units,errors,model,systems,profile,documents,gate,ddl,report}/**',
  'src/tools/*/{document,report}.ts',
  'src/tools/*/report/**',
];
const impure = ['process', 'performance', 'fetch', 'setTimeout', 'setInterval'];

export default {
  plugins: ['eslint', 'typescript', 'unicorn', 'oxc', 'import', 'promise', 'node'],
  categories: { correctness: 'error', suspicious: 'error' },
  env: { node: true, es2024: true },
  rules: {
    'unicorn/consistent-function-scoping': 'off',
    'unicorn/require-post-message-target-origin': 'off',
    'import/no-named-as-default-member': 'off',
    'typescript/consistent-return': 'off',
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
    eqeqeq: 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-default-export': 'error',
    'typescript/no-explicit-any': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/no-unsafe-argument': 'error',
    'typescript/no-unsafe-assignment': 'error',
    'typescript/no-unsafe-call': 'error',
    'typescript/no-unsafe-member-access': 'error',
    'typescript/no-unsafe-return': 'error',
    'typescript/no-unsafe-type-assertion': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/no-deprecated': 'error',
    'typescript/only-throw-error': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
  },
  overrides: [
    {
      files: pure,
      rules: {
        'import/no-nodejs-modules': 'error',
        'no-console': 'error',
        'no-restricted-globals': [
          'error',
          ...impure.map((name) => ({ name, message: 'This code is pure: no I/O, clock or timers.' })),
        ],
        'no-restricted-properties': [
          'error',
          { object: 'Date', property: 'now', message: 'Pure code reads no clock.' },
          { object: 'Math', property: 'random', message: 'Pure code draws no random numbers.' },
        ],
      },
    },
    ...importOverrides,
    { files: ['*.config.{ts,mjs}'], rules: { 'import/no-default-export': 'off' } },
    {
      files: ['test/**'],
      rules: { 'typescript/no-unsafe-assignment': 'off', 'typescript/no-unsafe-return': 'off' },
    },
    {
      files: ['bin/**', 'scripts/**'],
      rules: {
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/unbound-method': 'off',
      },
    },
    {
      files: ['bin/**', 'scripts/**', 'test/**'],
      rules: { 'no-console': 'off', 'import/no-unassigned-import': 'off' },
    },
  ],
  ignorePatterns: ['dist', 'src/generated', 'coverage', 'node_modules'],
};
