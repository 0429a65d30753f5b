/** The simulated kube-apiserver and its client. */
export type { ApiServerActor, RequestMessage } from './src/apiserver/actor-state.ts'
export { parseBearerToken } from './src/apiserver/authentication.ts'
export { addApiClient, apiServerHandlers, ask, getApiClient, sendAndWait } from './src/apiserver/client-actor.ts'
export { createCustomPrinter } from './src/apiserver/custom/custom-resources.ts'
export { getOpenApiResponse } from './src/apiserver/discovery/openapi.ts'
export { execHeader } from './src/apiserver/exec.ts'
export { getRequestDetails } from './src/apiserver/in-flight-requests.ts'
export { applyPatch } from './src/apiserver/patch/patch.ts'
export { portForwardHeader } from './src/apiserver/proxy.ts'
export type { ResourceType } from './src/apiserver/registry/resource-type.ts'
export { resourceTypes } from './src/apiserver/registry/resources.ts'
export type { RequestDetails, RequestStage } from './src/apiserver/request-effects.ts'
export type { ApiRequest } from './src/apiserver/request-info.ts'
export { getRequestInfo, isTrue } from './src/apiserver/request-info.ts'
export { decodeProtobuf } from './src/apiserver/schema/protobuf.ts'
export { addApiServer, getApiServer, isApiServerReady } from './src/apiserver/server.ts'
export type { ApiResponse, Unstructured } from './src/apiserver/status-errors.ts'
export {
  createSimulatorFault,
  createStatusError,
  createUnauthorized,
  StatusError,
} from './src/apiserver/status-errors.ts'
export type { TablePrinter } from './src/apiserver/tables/printers.ts'
export { printers as tablePrinters } from './src/apiserver/tables/printers.ts'
export { createStreamingError } from './src/apiserver/unserved-resources.ts'
export { isQualifiedName } from './src/apiserver/validation/names.ts'
export { isValidLabelValue } from './src/apiserver/validation/selectors-and-tolerations.ts'
export type { WatchEvent } from './src/apiserver/watchers.ts'
export { compileWatchSelectors } from './src/apiserver/watchers.ts'
