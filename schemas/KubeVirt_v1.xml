<?xml version="1.0" encoding="UTF-8"?>
<edmx:Edmx xmlns:edmx="http://docs.oasis-open.org/odata/ns/edmx" Version="4.0">
  <edmx:Reference Uri="http://docs.oasis-open.org/odata/odata/v4.0/errata03/csd01/complete/vocabularies/Org.OData.Core.V1.xml">
    <edmx:Include Namespace="Org.OData.Core.V1" Alias="OData"/>
  </edmx:Reference>
  <edmx:Reference Uri="http://redfish.dmtf.org/schemas/v1/Resource_v1.xml">
    <edmx:Include Namespace="Resource"/>
  </edmx:Reference>
  <edmx:Reference Uri="http://redfish.dmtf.org/schemas/v1/ComputerSystem_v1.xml">
    <edmx:Include Namespace="ComputerSystem.v1_0_0"/>
  </edmx:Reference>
  <edmx:DataServices>
    <Schema xmlns="http://docs.oasis-open.org/odata/ns/edm" Namespace="KubeVirt">
      <Action Name="BootImage" IsBound="true">
        <Parameter Name="ComputerSystem" Type="ComputerSystem.v1_0_0.OemActions"/>
        <Parameter Name="Image" Type="Edm.String" Nullable="false"/>
        <Parameter Name="UserName" Type="Edm.String"/>
        <Parameter Name="Password" Type="Edm.String"/>
        <Parameter Name="VerifyCertificate" Type="Edm.Boolean"/>
        <Parameter Name="ResetType" Type="Resource.ResetType"/>
        <Parameter Name="OverwriteData" Type="Edm.Boolean"/>
        <Parameter Name="UploadSizeBytes" Type="Edm.Int64"/>
        <Parameter Name="UploadId" Type="Edm.String"/>
        <Parameter Name="DryRun" Type="Edm.Boolean"/>
        <Parameter Name="Oem" Type="KubeVirt.v1_0_0.OemParameters"/>
      </Action>
    </Schema>
    <Schema xmlns="http://docs.oasis-open.org/odata/ns/edm" Namespace="KubeVirt.v1_0_0">
      <ComplexType Name="ComputerSystem" BaseType="Resource.OemObject">
        <Property Name="ServerVersion" Type="Edm.String" Nullable="false"/>
        <Property Name="Namespace" Type="Edm.String" Nullable="false"/>
        <Property Name="Name" Type="Edm.String" Nullable="false"/>
        <Property Name="UID" Type="Edm.String"/>
        <Property Name="RunStrategy" Type="Edm.String"/>
        <Property Name="PrintableStatus" Type="Edm.String"/>
        <Property Name="Node" Type="Edm.String"/>
        <Property Name="InstanceUID" Type="Edm.String"/>
        <Property Name="Phase" Type="Edm.String"/>
        <Property Name="GuestAgentConnected" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="GuestOS" Type="Edm.String"/>
        <Property Name="MACAddresses" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="IPAddresses" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="RestartRequired" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="RebootRepeatsInstaller" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="LosesBootEntries" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="Instancetype" Type="Edm.String"/>
        <Property Name="Preference" Type="Edm.String"/>
        <Property Name="ControlPlane" Type="Edm.String"/>
        <Property Name="Member" Type="KubeVirt.v1_0_0.Member" Nullable="false"/>
        <Property Name="Risks" Type="Collection(KubeVirt.v1_0_0.Risk)" Nullable="false"/>
        <Property Name="Activities" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="NextFirmware" Type="Edm.String" Nullable="false"/>
        <Property Name="NextBoot" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="NextBootDisk" Type="Edm.String" Nullable="false"/>
        <Property Name="BootsAfterImage" Type="Edm.String" Nullable="false"/>
        <Property Name="ImageBoot" Type="KubeVirt.v1_0_0.ImageBoot" Nullable="false"/>
        <Property Name="InstallationEnded" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="GraphicalConsoleURI" Type="Edm.String" Nullable="false"/>
        <Property Name="ScreenshotURI" Type="Edm.String" Nullable="false"/>
        <Property Name="Conditions" Type="Collection(KubeVirt.v1_0_0.Condition)" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="Member">
        <Property Name="Phase" Type="Edm.String" Nullable="false"/>
        <Property Name="Healthy" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="Members" Type="Edm.Int64" Nullable="false"/>
        <Property Name="HealthyMembers" Type="Edm.Int64" Nullable="false"/>
        <Property Name="Quorum" Type="Edm.String" Nullable="false"/>
        <Property Name="Maintenance" Type="Edm.String"/>
        <Property Name="MayHoldData" Type="Edm.Boolean" Nullable="false"/>
        <Property Name="DisruptionWarning" Type="Edm.String"/>
      </ComplexType>
      <ComplexType Name="Risk">
        <Property Name="Id" Type="Edm.String" Nullable="false"/>
        <Property Name="Actions" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="Message" Type="Edm.String" Nullable="false"/>
        <Property Name="Resolution" Type="Edm.String" Nullable="false"/>
        <Property Name="Consent" Type="Edm.String" Nullable="false"/>
        <Property Name="OverrideTargets" Type="Collection(Edm.String)" Nullable="false"/>
        <Property Name="MinSystems" Type="Edm.Int64" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="OemParameters">
        <Property Name="KubeVirt" Type="KubeVirt.v1_0_0.ActionParameters" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="ActionParameters">
        <Property Name="AcceptedRisks" Type="Collection(Edm.String)" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="ImageBoot">
        <Property Name="State" Type="Edm.String" Nullable="false"/>
        <Property Name="Message" Type="Edm.String" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="Refusal" BaseType="Resource.OemObject">
        <Property Name="Detail" Type="Edm.String" Nullable="false"/>
        <Property Name="RemedyId" Type="Edm.String" Nullable="false"/>
        <Property Name="Remedy" Type="Edm.String" Nullable="false"/>
        <Property Name="Risks" Type="Collection(KubeVirt.v1_0_0.Risk)" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="Condition">
        <Property Name="Type" Type="Edm.String" Nullable="false"/>
        <Property Name="Status" Type="Edm.String" Nullable="false"/>
        <Property Name="Reason" Type="Edm.String"/>
        <Property Name="Message" Type="Edm.String"/>
      </ComplexType>
      <ComplexType Name="Task" BaseType="Resource.OemObject">
        <Property Name="Action" Type="Edm.String" Nullable="false"/>
        <Property Name="Drive" Type="Edm.String" Nullable="false"/>
        <Property Name="UploadVolume" Type="Edm.String" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="AccountService" BaseType="Resource.OemObject">
        <Property Name="Chassis" Type="Collection(Edm.String)" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="Certificate" BaseType="Resource.OemObject">
        <Property Name="ReplacementBlocker" Type="Edm.String" Nullable="false"/>
      </ComplexType>
      <ComplexType Name="ManagerAccount" BaseType="Resource.OemObject">
        <Property Name="Chassis" Type="Collection(Edm.String)" Nullable="false">
          <Annotation Term="OData.Permissions" EnumMember="OData.Permission/ReadWrite"/>
        </Property>
      </ComplexType>
    </Schema>
  </edmx:DataServices>
</edmx:Edmx>
