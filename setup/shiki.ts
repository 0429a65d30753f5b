export { default } from '../packages/client/src/shared/shiki-setup.ts'
