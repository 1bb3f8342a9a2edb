// The fields of a CustomResourceDefinition, in the notation of `api/schema/schema.ts`, so that it is decoded like other kinds.
// Models the types of apiextensions/v1. Decoding takes a schema as it is; `apiserver/custom/validation/` validates it.
export const DEFINITION_TYPES = `
CustomResourceDefinition apiVersion:s kind:s metadata:ObjectMeta spec:CustomResourceDefinitionSpec status:a
CustomResourceDefinitionSpec conversion:CustomResourceConversion group:s names:CustomResourceDefinitionNames preserveUnknownFields:b? scope:s versions:[CustomResourceDefinitionVersion]
CustomResourceConversion strategy:s webhook:WebhookConversion
WebhookConversion clientConfig:WebhookClientConfig conversionReviewVersions:[s]
CustomResourceDefinitionNames categories:[s]? kind:s listKind:s? plural:s shortNames:[s]? singular:s?
CustomResourceDefinitionVersion additionalPrinterColumns:[CustomResourceColumnDefinition]? deprecated:b? deprecationWarning:s name:s schema:CustomResourceValidation selectableFields:[SelectableField]? served:b storage:b subresources:CustomResourceSubresources
CustomResourceColumnDefinition description:s? format:s? jsonPath:s name:s priority:i? type:s
CustomResourceValidation openAPIV3Schema:{a}
SelectableField jsonPath:s
CustomResourceSubresources scale:CustomResourceSubresourceScale status:CustomResourceSubresourceStatus
CustomResourceSubresourceScale labelSelectorPath:s specReplicasPath:s statusReplicasPath:s
CustomResourceSubresourceStatus
`
